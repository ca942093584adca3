import type { Standing } from '../../../grading/class/overview.ts'
import type { Tone } from '../../format/paint.ts'
import type { Symbols } from '../../format/symbols.ts'
import { formatVerdictLabel } from './verdict.ts'

export function getStandingBadge(
  standing: Standing,
  { passed, failed, star, skipped }: Symbols,
): { glyph: string; label: string; tone: Tone } {
  switch (standing.kind) {
    case 'graded': {
      const { verdict, stars } = standing.report
      const isPassed = verdict === 'passed'
      return {
        glyph: isPassed ? passed + star.repeat(stars) : failed,
        label: formatVerdictLabel(verdict),
        tone: isPassed ? 'good' : 'bad',
      }
    }
    case 'missing':
      return { glyph: skipped, label: 'not submitted', tone: 'quiet' }
    case 'refused':
    case 'broke':
      return { glyph: '?', label: 'not graded', tone: 'warn' }
  }
}
