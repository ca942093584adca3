import type { ClassRecord } from '../../grading/class/records.ts'
import { escapeMarkup } from '../text/markup.ts'
import { renderPage } from './page.ts'
import { playerScript } from './player.ts'
import { reportStyles } from './report-styles.ts'

export function renderLearnerPage(learner: string, records: ClassRecord[]): string {
  return renderPage(
    learner,
    records.map(({ task, title, outcome }) =>
      outcome.kind === 'graded'
        ? outcome.section
        : `<section id="${escapeMarkup(task)}"><h2>${escapeMarkup(`${task} ${title}`)}</h2><p>${escapeMarkup(outcome.why)}</p></section>`,
    ),
    { styles: reportStyles, script: playerScript },
  )
}
