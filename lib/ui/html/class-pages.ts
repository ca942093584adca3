import type { ClassOverview } from '../../grading/class/overview.ts'
import type { ClassRecord } from '../../grading/class/records.ts'
import { pageFile } from '../../grading/class/report-folder.ts'
import { mistakesTitle, stuckTitle } from '../text/class/class-text.ts'
import { markOf } from '../text/class/standing.ts'
import { escapeMarkup } from '../text/markup.ts'
import { paintAnsi } from '../text/paint.ts'
import { unicodeSymbols } from '../text/symbols.ts'
import { pluralize } from '../text/text.ts'
import { ansiToHtml } from './ansi-to-html.ts'
import { renderPage } from './page.ts'

/** What a learner needs to read: all that came of each program. */
export function renderLearnerPage(learner: string, records: ClassRecord[]): string {
  return renderPage(
    learner,
    records.map(({ task, title, outcome }) =>
      outcome.kind === 'graded'
        ? outcome.section
        : `<section id="${escapeMarkup(task)}"><h2>${escapeMarkup(`${task} ${title}`)}</h2><p>${escapeMarkup(outcome.why)}</p></section>`,
    ),
  )
}

/** What a teacher needs to see, with the way to each learner's page. */
export function renderClassPage({ tasks, learners, mistakes, stuck, skipped }: ClassOverview): string {
  const head = tasks.map(
    ({ task, title }) => `<th scope="col" title="${escapeMarkup(title)}">${escapeMarkup(task)}</th>`,
  )
  const rows = learners.map(({ learner, standings }) => {
    const cells = standings.map((standing) => {
      const { sign, word, tone } = markOf(standing, unicodeSymbols)
      const mark = ansiToHtml(paintAnsi(tone, sign))
      return `<td><a href="${address(learner, standing.task)}" title="${word}" aria-label="${sign} ${word}">${mark}</a></td>`
    })
    return `<tr><th scope="row">${link(learner)}</th>${cells.join('')}</tr>`
  })
  return renderPage('Class', [
    groups(
      mistakesTitle,
      mistakes.map(({ title, ...rest }) => ({ ...rest, what: title })),
    ),
    groups(
      stuckTitle,
      stuck.map(({ at, ...rest }) => ({ ...rest, what: at })),
    ),
    `<p class="part">${legend}</p>`,
    `<table><thead><tr><td></td>${head.join('')}</tr></thead>`,
    `<tbody>${rows.join('\n')}</tbody></table>`,
    skipped.length === 0
      ? ''
      : `<p><a href="skipped.csv">${pluralize(skipped.length, 'skipped file')}</a></p>`,
  ])
}

function groups(title: string, all: { task: string; what: string; learners: string[] }[]): string {
  if (all.length === 0) return ''
  const items = all.map(({ task, what, learners }) => {
    const who = learners.map((learner) => link(learner, task)).join(', ')
    return `<li>${pluralize(learners.length, 'learner')}: ${escapeMarkup(`${task} ${what}`)} (${who})</li>`
  })
  return `<details><summary>${title}</summary><ul>${items.join('\n')}</ul></details>`
}

function link(learner: string, task = ''): string {
  return `<a href="${address(learner, task)}">${escapeMarkup(learner)}</a>`
}

function address(learner: string, task: string): string {
  return escapeMarkup(`${pageFile(learner)}${task === '' ? '' : `#${task}`}`)
}

const legend = '✓ passed, ★ gold check, ✗ failed, – not submitted, ? not graded. Each sign opens its report.'
