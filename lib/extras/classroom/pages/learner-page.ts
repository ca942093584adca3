import { escapeMarkup } from '../../../render/format/markup.ts'
import { renderReportPage } from '../../web/report-page.ts'
import type { TypedGrade } from '../gradebook/overview.ts'
import type { ClassRecord } from '../records/records.ts'
import { formatGrade } from '../text/class-wording.ts'

export function renderLearnerPage(
  learner: string,
  records: ClassRecord[],
  typedGrades: TypedGrade[],
): string {
  const notes = typedGrades.map(
    ({ task, value }) =>
      `<p class="card">${escapeMarkup(`Your teacher set your grade for task ${task} by hand: ${formatGrade(value)}.`)}</p>`,
  )
  return renderReportPage(learner, [...notes, ...records.map(renderRecord)])
}

function renderRecord({ task, title, outcome }: ClassRecord): string {
  if (outcome.kind === 'graded') return outcome.section
  const heading = escapeMarkup(`${task} ${title}`)
  return (
    `<section id="${escapeMarkup(task)}" class="stack report">` +
    `<h2 class="task">${heading}</h2><p class="card muted">${escapeMarkup(outcome.why)}</p></section>`
  )
}
