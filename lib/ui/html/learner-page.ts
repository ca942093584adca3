import type { ClassRecord } from '../../grading/class/records.ts'
import { escapeMarkup } from '../format/markup.ts'
import { renderReportPage } from './report-page.ts'

export function renderLearnerPage(learner: string, records: ClassRecord[]): string {
  return renderReportPage(
    learner,
    records.map(({ task, title, outcome }) =>
      outcome.kind === 'graded'
        ? outcome.section
        : `<section id="${escapeMarkup(task)}" class="stack report"><h2 class="task">${escapeMarkup(`${task} ${title}`)}</h2><p class="card muted">${escapeMarkup(outcome.why)}</p></section>`,
    ),
  )
}
