import { existsSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { extname, join, resolve } from 'node:path'
import { findStormCutoff } from '../grading/workloads/message-storm.ts'
import { bundleProgram } from '../runtime/sandbox/bundle.ts'
import { buildNative } from '../runtime/sandbox/go/build.ts'
import type { BuildError } from '../runtime/sandbox/source-location.ts'
import { UserError } from '../simulator/protocol/user-error.ts'
import type { Plan } from '../simulator/trace/plan.ts'
import type { TimedTrace, Trace } from '../simulator/trace/trace.ts'
import type { CliContext } from './context.ts'
import { openProcesses, resolveCommand } from './open-processes.ts'
import { openSandbox } from './open-sandbox.ts'
import { checkProgramFile, resolveGoMainFile } from './program-file.ts'
import { createStatusLine } from './status-line.ts'

/** `lateMs` is there if it ran in real time. */
type TestRunResult = Partial<TimedTrace> & { trace: Trace; file: string }

/** Runs a command through a test's plan, in the simulation if it can be and `isReal` doesn't forbid it. */
export async function runTest(
  words: string[],
  plan: Plan,
  isReal: boolean,
  context: CliContext,
): Promise<TestRunResult> {
  const file = sourceFile(words, context)
  const show = createStatusLine(context)
  let shown = -1
  const onProgress = (ms: number) => {
    const seconds = Math.floor(ms / 1000)
    if (seconds !== shown) show(`${seconds} of ${plan.until / 1000} s`)
    shown = seconds
  }
  show(file?.endsWith('.go') ? 'Building' : 'Starting')
  try {
    if (file === undefined || isReal) {
      const command = resolveCommand(file === undefined ? words : await runnable(file, context), context)
      const [timed] = await openProcesses(command, context).run([plan], { onProgress })
      return { ...(timed as TimedTrace), file: file ?? words.join(' ') }
    }
    const sandbox = openSandbox(context)
    const bundled = await bundleProgram(file)
    if (bundled.kind === 'build-error') throw notBuilt(bundled.problem)
    const traces: Trace[] = []
    await sandbox.run(bundled.bundle, [plan], (trace) => traces.push(trace), {
      onProgress,
      findCutoff: (events, from) => findStormCutoff(events, from, plan),
    })
    return { trace: traces[0] as Trace, file }
  } finally {
    show('')
  }
}

/** The file of a program that can be simulated, if it was named by itself or behind `node`. */
function sourceFile(words: string[], { cwd }: CliContext): string | undefined {
  const [word = '', ...others] = words[0] === 'node' ? words.slice(1) : words
  const file = resolveGoMainFile(resolve(cwd, word))
  if (others.length > 0 || !existsSync(file) || !/^\.(go|[mc]?[jt]s)$/.test(extname(file))) return undefined
  checkProgramFile(file)
  return file
}

/** The command that runs a source file as a process. Go and TypeScript are built first. */
async function runnable(file: string, { onExit }: CliContext): Promise<string[]> {
  if (file.endsWith('js')) return [process.execPath, file]
  const folder = mkdtempSync(join(tmpdir(), 'gossip-workbench-'))
  onExit(() => rmSync(folder, { recursive: true, force: true }))
  if (file.endsWith('.go')) {
    const program = join(folder, 'node')
    const problem = await buildNative(file, program)
    if (problem !== undefined) throw notBuilt(problem)
    return [program]
  }
  const outfile = join(folder, 'node.mjs')
  const { build } = await import('esbuild')
  await build({
    ...{ entryPoints: [file], outfile, bundle: true, platform: 'node', format: 'esm', logLevel: 'silent' },
    banner: { js: "const require = (await import('node:module')).createRequire(import.meta.url);" },
  }).catch((error: Error) => {
    throw notBuilt(error)
  })
  return [process.execPath, outfile]
}

const notBuilt = ({ message, place }: BuildError) =>
  new UserError('build-error', place ? `The program doesn't build. ${message}` : message)
