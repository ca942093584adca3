import type { ClassOverview } from '../../grading/class/overview.ts'
import { pageFile } from '../../grading/class/report-folder.ts'
import { mistakesTitle, stuckTitle } from '../text/class/class-text.ts'
import { getStandingBadge } from '../text/class/standing.ts'
import { escapeMarkup } from '../text/markup.ts'
import { paintAnsi } from '../text/paint.ts'
import { unicodeSymbols } from '../text/symbols.ts'
import { pluralize } from '../text/text.ts'
import { ansiToHtml } from './ansi-to-html.ts'
import { renderPage } from './page.ts'

/** The teacher's overview, with links to each learner's page. */
export function renderClassPage({ tasks, learners, mistakes, stuck, skipped }: ClassOverview): string {
  const head = tasks.map(
    ({ task, title }) => `<th scope="col" title="${escapeMarkup(title)}">${escapeMarkup(task)}</th>`,
  )
  const rows = learners.map(({ learner, standings }) => {
    const cells = standings.map((standing) => {
      const { glyph, label, tone } = getStandingBadge(standing, unicodeSymbols)
      const badge = ansiToHtml(paintAnsi(tone, glyph))
      return `<td><a href="${learnerUrl(learner, standing.task)}" title="${label}" aria-label="${glyph} ${label}">${badge}</a></td>`
    })
    return `<tr><th scope="row">${renderLink(learner)}</th>${cells.join('')}</tr>`
  })
  return renderPage('Class', [
    renderGroups(
      mistakesTitle,
      mistakes.map(({ title, ...rest }) => ({ ...rest, description: title })),
    ),
    renderGroups(
      stuckTitle,
      stuck.map(({ firstFailure, ...rest }) => ({ ...rest, description: firstFailure })),
    ),
    `<p class="part">${legend}</p>`,
    `<table><thead><tr><td></td>${head.join('')}</tr></thead>`,
    `<tbody>${rows.join('\n')}</tbody></table>`,
    skipped.length === 0
      ? ''
      : `<p><a href="skipped.csv">${pluralize(skipped.length, 'skipped file')}</a></p>`,
  ])
}

function renderGroups(
  title: string,
  groups: { task: string; description: string; learners: string[] }[],
): string {
  if (groups.length === 0) return ''
  const items = groups.map(({ task, description, learners }) => {
    const links = learners.map((learner) => renderLink(learner, task)).join(', ')
    return `<li>${pluralize(learners.length, 'learner')}: ${escapeMarkup(`${task} ${description}`)} (${links})</li>`
  })
  return `<details><summary>${title}</summary><ul>${items.join('\n')}</ul></details>`
}

function renderLink(learner: string, task = ''): string {
  return `<a href="${learnerUrl(learner, task)}">${escapeMarkup(learner)}</a>`
}

function learnerUrl(learner: string, task: string): string {
  return escapeMarkup(`${pageFile(learner)}${task === '' ? '' : `#${task}`}`)
}

const legend =
  '✓ passed, ★ gold check, ✗ failed, – not submitted, ? not graded. Each symbol opens its report.'
