import playerScript from 'virtual:player'
import { escapeMarkup } from '../../render/format/markup.ts'
import { formatVerdictLabel } from '../../render/wording/verdict-wording.ts'
import { type ClassRecord, sectionFormat } from '../classroom/records/records.ts'
import { renderPage } from './page.ts'
import { reportStyles } from './report-styles.ts'

/** All players on the page share one copy of the script, and a page without one has no script. */
export function renderReportPage(title: string, sections: string[]): string {
  // A program's text can't match this, because its quotes are escaped.
  const hasPlayer = sections.some((section) => section.includes(' data-player=""'))
  return renderPage(title, sections, { styles: reportStyles, script: hasPlayer ? playerScript : undefined })
}

export function renderLearnerPage(learner: string, records: ClassRecord[]): string {
  return renderReportPage(learner, records.map(renderRecord))
}

function renderRecord(record: ClassRecord): string {
  const { task, title, outcome } = record
  if (outcome.kind === 'graded' && record.sectionFormat === sectionFormat) return outcome.section
  const note =
    outcome.kind === 'graded'
      ? `Result: ${formatVerdictLabel(outcome.report.verdict)}. Another version of the workbench graded this task. Grade it again to see the details.`
      : outcome.why
  return `<section id="${escapeMarkup(task)}" class="stack report"><h2 class="task">${escapeMarkup(`${task} ${title}`)}</h2><p class="card muted">${escapeMarkup(note)}</p></section>`
}
