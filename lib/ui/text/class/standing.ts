import type { Standing } from '../../../grading/class/overview.ts'
import type { Tone } from '../paint.ts'
import { formatVerdictLabel } from '../report/verdict-label.ts'
import type { Symbols } from '../symbols.ts'

/** How a learner stands with a task, as a sign and in a word. */
export function markOf(
  standing: Standing,
  { passed, failed, star, skipped }: Symbols,
): { sign: string; word: string; tone: Tone } {
  switch (standing.kind) {
    case 'graded': {
      const { verdict, stars } = standing.report
      const isPassed = verdict === 'passed'
      return {
        sign: isPassed ? passed + star.repeat(stars) : failed,
        word: formatVerdictLabel(verdict),
        tone: isPassed ? 'good' : 'bad',
      }
    }
    case 'missing':
      return { sign: skipped, word: 'not submitted', tone: 'quiet' }
    case 'refused':
    case 'broke':
      return { sign: '?', word: 'not graded', tone: 'warn' }
  }
}
