import { readFileSync } from 'node:fs'
import { getDeclarationsPath } from '../../course/track/root.ts'
import type { CompilerFindings } from '../../report/slip.ts'
import { bundleProgram, hashBundle } from '../../runtime/kinds/bundle.ts'
import { runCompiler } from './run-compiler.ts'

const timeoutMs = 20_000

/**
 * Asks the compiler for the unknown names in a TypeScript or JavaScript program, and never rejects. The compiler reads
 * whatever the program imports, with no isolation, so this isn't a stage of grading: `class` and `autograde`
 * must not reach it.
 */
export async function checkNames(
  { task, file }: { task: string; file: string },
  signal: AbortSignal,
): Promise<CompilerFindings | undefined> {
  // The compiler rejects an extension that isn't lowercase.
  if (!/\.[cm]?[jt]s$/.test(file)) return undefined
  const timeout = new AbortController()
  using _timer = setTimeout(() => timeout.abort(), timeoutMs)
  try {
    const errors = await runCompiler([file], AbortSignal.any([signal, timeout.signal]))
    if (errors.length === 0) return undefined
    // Building afterward gives another hash if the learner has saved in the meantime.
    const [bundled, { listNameSlips }] = await Promise.all([bundleProgram(file), import('./name-slips.ts')])
    if (bundled.kind !== 'built' || bundled.bundle.kind === 'go' || signal.aborted) return undefined
    const slips = listNameSlips(errors, bundled.bundle, task, readFileSync(getDeclarationsPath(), 'utf8'))
    return { programHash: hashBundle(bundled), slips }
  } catch {
    // The report stands without these findings.
    return undefined
  }
}
