import { escapeMarkup } from '../../../render/format/markup.ts'
import { renderReportPage } from '../../web/report-page.ts'
import type { ClassRecord } from '../records/records.ts'

export function renderLearnerPage(learner: string, records: ClassRecord[]): string {
  return renderReportPage(learner, records.map(renderRecord))
}

function renderRecord({ task, title, outcome }: ClassRecord): string {
  if (outcome.kind === 'graded') return outcome.section
  const heading = escapeMarkup(`${task} ${title}`)
  return (
    `<section id="${escapeMarkup(task)}" class="stack report">` +
    `<h2 class="task">${heading}</h2><p class="card muted">${escapeMarkup(outcome.why)}</p></section>`
  )
}
