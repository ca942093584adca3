import { withDefaultLauncher } from '../../../course/launcher.ts'
import { paintPlain } from '../../../render/format/paint.ts'
import { unicodeSymbols } from '../../../render/format/symbols.ts'
import { sanitize } from '../../../render/format/text.ts'
import { renderReportDetails, renderVerdict } from '../../../render/print/report-text.ts'
import type { TaskScore } from '../gradebook/task-scores.ts'
import { hideSeed } from '../hide-seed.ts'

const style = { width: 100, paint: paintPlain, symbols: unicodeSymbols }

/** The plain text that a hosted autograder shows the learner. It never mentions the seed, or a match to a shipped program. */
export function renderTaskFeedback({ record: { outcome }, category }: TaskScore): string {
  const note = category === 'ungraded' ? "This task couldn't be graded, so it has no points yet.\n\n" : ''
  if (outcome.kind !== 'graded') return note + sanitize(outcome.why)
  const report = hideSeed(outcome.report)
  const sections = withDefaultLauncher(() => [
    [...renderVerdict(report, style), sanitize(report.file)],
    ...renderReportDetails(report, style),
  ])
  return note + sections.map((lines) => lines.join('\n')).join('\n\n')
}
