import type { ClassOverview } from '../class/overview.ts'
import type { ClassRecord } from '../class/records.ts'
import { pageFile } from '../class/report-folder.ts'
import { mistakesTitle, stuckTitle } from '../view/class/class-text.ts'
import { markOf } from '../view/class/standing.ts'
import { escaped } from '../view/markup.ts'
import { coloured } from '../view/paint.ts'
import { unicodeSymbols } from '../view/symbols.ts'
import { count } from '../view/text.ts'
import { page } from './page.ts'
import { painted } from './painted.ts'

/** What a learner needs to read: all that came of each program. */
export function learnerPage(learner: string, records: ClassRecord[]): string {
  return page(
    learner,
    records.map(({ task, title, outcome }) =>
      outcome.kind === 'graded'
        ? outcome.section
        : `<section id="${escaped(task)}"><h2>${escaped(`${task} ${title}`)}</h2><p>${escaped(outcome.why)}</p></section>`,
    ),
  )
}

/** What a teacher needs to see, with the way to each learner's page. */
export function classPage({ tasks, learners, mistakes, stuck, skipped }: ClassOverview): string {
  const head = tasks.map(
    ({ task, title }) => `<th scope="col" title="${escaped(title)}">${escaped(task)}</th>`,
  )
  const rows = learners.map(({ learner, standings }) => {
    const cells = standings.map((standing) => {
      const { sign, word, tone } = markOf(standing, unicodeSymbols)
      const mark = painted(coloured(tone, sign))
      return `<td><a href="${address(learner, standing.task)}" title="${word}" aria-label="${sign} ${word}">${mark}</a></td>`
    })
    return `<tr><th scope="row">${link(learner)}</th>${cells.join('')}</tr>`
  })
  return page('Class', [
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
    skipped.length === 0 ? '' : `<p><a href="skipped.csv">${count(skipped.length, 'skipped file')}</a></p>`,
  ])
}

function groups(title: string, all: { task: string; what: string; learners: string[] }[]): string {
  if (all.length === 0) return ''
  const items = all.map(({ task, what, learners }) => {
    const who = learners.map((learner) => link(learner, task)).join(', ')
    return `<li>${count(learners.length, 'learner')}: ${escaped(`${task} ${what}`)} (${who})</li>`
  })
  return `<details><summary>${title}</summary><ul>${items.join('\n')}</ul></details>`
}

function link(learner: string, task = ''): string {
  return `<a href="${address(learner, task)}">${escaped(learner)}</a>`
}

function address(learner: string, task: string): string {
  return escaped(`${pageFile(learner)}${task === '' ? '' : `#${task}`}`)
}

const legend = '✓ passed, ★ gold check, ✗ failed, – not submitted, ? not graded. Each sign opens its report.'
