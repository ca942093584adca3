import { escapeMarkup } from '../../../render/format/markup.ts'
import { formatVerdictLabel } from '../../../render/wording/verdict-wording.ts'
import { renderReportPage } from '../../web/report-page.ts'
import { type ClassRecord, sectionFormat } from '../records/records.ts'

export function renderLearnerPage(learner: string, records: ClassRecord[]): string {
  return renderReportPage(learner, records.map(renderRecord))
}

function renderRecord(record: ClassRecord): string {
  const { task, title, outcome } = record
  if (outcome.kind === 'graded' && record.sectionFormat === sectionFormat) return outcome.section
  const note =
    outcome.kind === 'graded'
      ? `Result: ${formatVerdictLabel(outcome.report.verdict)}. ` +
        'Another version of the workbench graded this task. Grade it again to see the details.'
      : outcome.why
  const heading = escapeMarkup(`${task} ${title}`)
  return (
    `<section id="${escapeMarkup(task)}" class="stack report">` +
    `<h2 class="task">${heading}</h2><p class="card muted">${escapeMarkup(note)}</p></section>`
  )
}
