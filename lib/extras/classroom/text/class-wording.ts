import type { Tone } from '../../../render/format/paint.ts'
import type { Symbols } from '../../../render/format/symbols.ts'
import { formatVerdictLabel, getVerdictBadge } from '../../../render/wording/verdict-wording.ts'
import type { ShippedMatch } from '../copies/shipped-match.ts'
import type { ClassOverview, Standing, TypedGrade } from '../gradebook/overview.ts'
import type { NamingScheme } from '../intake/export-names.ts'

export function getStandingBadge(
  standing: Standing,
  { passed, failed, star, skipped }: Symbols,
): { glyph: string; label: string; tone: Tone } {
  switch (standing.kind) {
    case 'graded': {
      const { verdict, stars } = standing.report
      const { glyph, tone } = getVerdictBadge(verdict, { passed, failed })
      return {
        glyph: verdict === 'passed' ? glyph + star.repeat(stars) : glyph,
        label: formatVerdictLabel(verdict),
        tone,
      }
    }
    case 'missing':
      return { glyph: skipped, label: 'not submitted', tone: 'quiet' }
    case 'absent':
      return { glyph: '?', label: 'absent', tone: 'warn' }
    case 'refused':
    case 'needs-go':
    case 'broke':
      return { glyph: '?', label: 'not graded', tone: 'warn' }
  }
}

export const typedGradesTitle = 'Grades set by hand'

/** `value` is a cell of the gradebook. */
export function formatGrade(value: string): string {
  if (value === '') return 'no grade'
  return value === 'EX' ? 'excused' : `${value} ${value === '1' ? 'point' : 'points'}`
}

export function describeTypedGrade({ value, later }: TypedGrade): string {
  const dissent =
    later && `, but a later attempt in ${later.source} earns ${formatGrade(String(later.points))}`
  return formatGrade(value) + (dissent ?? '')
}

export const mistakesTitle = 'Most common mistakes'
export const stuckTitle = 'Where learners are stuck'
export const isolationText: Record<ClassOverview['isolation'], string> = {
  bubblewrap:
    'Isolation: bubblewrap. Submissions had no network and no access to your files or to each other.',
  processes:
    'Isolation: separate processes only. ' +
    'A hostile submission could have used the network, read your files, or interfered with other grades.',
}

export const schemeText: Record<NamingScheme, string> = {
  moodle: 'Moodle',
  canvas: 'Canvas',
  anonymous: 'Canvas, anonymous',
  classroom: 'Classroom',
  plain: 'one file or folder per learner',
  mixed: 'mixed, as already in the report',
}

export const matchesTitle = 'Close matches to shipped programs'
export const matchesNote = "A match doesn't change a grade, and doesn't prove copying. Read both programs."
export const copyDetectionNote =
  'Copy detection can miss a copy with reordered statements, dead code or rewritten logic. ' +
  "It doesn't compare learners with each other."

export function describeMatch({ file, isShort }: Pick<ShippedMatch, 'file' | 'isShort'>): string {
  return isShort ? `${file} (short enough to match by chance)` : file
}
