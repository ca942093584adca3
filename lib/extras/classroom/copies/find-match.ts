import path from 'node:path'
import { attempt } from 'es-toolkit/util'
import { getLanguage, type Language } from '../../../common/language.ts'
import type { Task } from '../../../course/track/task.ts'
import type { Bundle } from '../../../runtime/program/bundle.ts'
import { fingerprintCode } from './fingerprint.ts'
import type { TaskFingerprints } from './shipped-index.ts'
import type { ShippedMatch } from './shipped-match.ts'

/** Comparing a larger bundle could use enough of the learner's budget to cost them their grade. */
const maxCodeLength = 512 * 2 ** 10

/** In fingerprints. A learner could write a program that is shorter than this in the same way by chance. */
const shortProgramSize = 100

/**
 * Finds the shipped program in the same language that a submission matches best, if any is close. It measures the share
 * of the shipped program, so padding a copy doesn't hide it. Other tasks' programs count too, because one program can
 * pass several tasks. Returns undefined for code that can't be compared.
 */
export function findShippedMatch(
  bundle: Bundle,
  task: Task,
  index: TaskFingerprints[],
): ShippedMatch | undefined {
  const language = getLanguage(bundle.file)
  const code = bundle.kind === 'go' ? bundle.sources.map(({ text }) => text).join('\n') : bundle.code
  const submitted = fingerprintSubmission(code, language)
  const entries = index.filter((entry) => entry.language === language)
  const own = entries.find(({ folder }) => task.folder.endsWith(path.join(path.sep, folder)))
  const supplied = new Set(own?.supplied)
  const matches = entries.flatMap((entry) =>
    entry.programs.flatMap(({ file, fingerprints }) => {
      const distinctive = fingerprints.filter((hash) => !supplied.has(hash))
      const shared = distinctive.filter((hash) => submitted.has(hash)).length
      const percent = Math.floor((100 * shared) / distinctive.length)
      const size = distinctive.length
      return isClose(percent, size, entry === own) ? [{ file, percent, size }] : []
    }),
  )
  const [best] = matches.sort((a, b) => b.percent - a.percent || b.size - a.size)
  return best && { file: best.file, percent: best.percent, isShort: best.size < shortProgramSize }
}

/** `size` counts fingerprints. The independently written programs that set these thresholds reached 60%. */
function isClose(percent: number, size: number, isSameTask: boolean): boolean {
  // There is only one way to write a few statements.
  if (size < 30) return false
  // Short programs resemble each other by chance, and longer programs for other tasks often contain them.
  if (size < shortProgramSize) return isSameTask && percent >= 95
  return percent >= 75
}

function fingerprintSubmission(code: string, language: Language): Set<number> {
  if (code.length > maxCodeLength) return new Set()
  // V8 runs some programs that acorn can't parse, and those still get their grade.
  return attempt(() => fingerprintCode(code, language))[1] ?? new Set()
}
