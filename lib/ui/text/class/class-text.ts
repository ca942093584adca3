import type { ClassOverview, Standing } from '../../../grading/class/overview.ts'
import type { RenderOptions } from '../render-options.ts'
import { padEnd, pluralize, sanitize, truncate, wrapIndented } from '../text.ts'
import { skipReasonText } from './skip-reasons.ts'
import { getStandingBadge } from './standing.ts'

/** The teacher's overview: a progress grid, common mistakes, and where learners are stuck. */
export function renderClassOverview(
  { tasks, learners, mistakes, stuck, skipped }: ClassOverview,
  style: RenderOptions,
): string[] {
  const { paint, width, symbols } = style
  if (learners.length === 0) return ['This shard has no learners.']
  const nameWidth = Math.min(
    Math.floor(width / 2),
    Math.max(...learners.map(({ learner }) => learner.length)),
  )
  const row = (name: string, cells: string[]) =>
    truncate(
      `${padEnd(truncate(name, nameWidth, symbols.ellipsis), nameWidth)}  ${cells.join(' ')}`.trimEnd(),
      width,
      '',
    )
  const cell = (standing: Standing) => {
    const { glyph, tone } = getStandingBadge(standing, symbols)
    return padEnd(paint(tone, glyph), columnWidth)
  }
  const headings = tasks.map(({ task }) => padEnd(task, columnWidth))
  return [
    paint('strong', row('', headings)),
    ...learners.map(({ learner, standings }) => row(sanitize(learner), standings.map(cell))),
    '',
    ...tasks.flatMap((task) => renderTaskTotals(task, learners, style)),
    ...renderUngraded(learners, style),
    ...renderSkipped(skipped, style),
    ...renderGroups(
      mistakesTitle,
      mistakes.map(({ title, ...rest }) => ({ ...rest, description: title })),
      style,
    ),
    ...renderGroups(
      stuckTitle,
      stuck.map(({ firstFailure, ...rest }) => ({ ...rest, description: firstFailure })),
      style,
    ),
  ]
}

function renderTaskTotals(
  { task, title }: ClassOverview['tasks'][number],
  learners: ClassOverview['learners'],
  { width, symbols }: RenderOptions,
): string[] {
  const labels = learners.flatMap(({ standings }) =>
    standings
      .filter((standing) => standing.task === task)
      .map((standing) => getStandingBadge(standing, symbols).label),
  )
  const counts = [...new Set(labels)].map(
    (label) => `${label} (${labels.filter((other) => other === label).length})`,
  )
  return wrapIndented(`${padEnd(task, columnWidth)} `, `${title}: ${counts.join(', ')}`, width)
}

function renderUngraded(learners: ClassOverview['learners'], { width, paint }: RenderOptions): string[] {
  const lines = learners.flatMap(({ learner, standings }) =>
    standings.flatMap((standing) =>
      standing.kind === 'refused' || standing.kind === 'broke'
        ? wrapIndented('  ', `${sanitize(learner)}, ${standing.task}: ${sanitize(standing.why)}`, width)
        : [],
    ),
  )
  return lines.length === 0 ? [] : ['', paint('title', 'Not graded'), ...lines]
}

function renderSkipped(skipped: ClassOverview['skipped'], { width, paint }: RenderOptions): string[] {
  if (skipped.length === 0) return []
  const lines = skipped
    .slice(0, maxSkippedShown)
    .map(({ path, reason }) => `${sanitize(path)}: ${skipReasonText[reason]}`)
  if (skipped.length > maxSkippedShown) lines.push(`See skipped.csv for all ${skipped.length}.`)
  return ['', paint('title', 'Skipped files'), ...lines.flatMap((line) => wrapIndented('  ', line, width))]
}

type Group = { task: string; description: string; learners: string[] }

function renderGroups(title: string, groups: Group[], style: RenderOptions): string[] {
  if (groups.length === 0) return []
  return [
    '',
    style.paint('title', title),
    ...groups.flatMap(({ task, description, learners }) =>
      wrapIndented(
        `${String(learners.length).padStart(4)}  `,
        `${task} ${sanitize(description)}: ${formatLearners(learners)}`,
        style.width,
      ),
    ),
  ]
}

function formatLearners(learners: string[]): string {
  const names = learners.slice(0, maxNamesShown).map(sanitize).join(', ')
  const others = learners.length - maxNamesShown
  return others <= 0 ? names : `${names} and ${pluralize(others, 'other')}`
}

const columnWidth = 4
const maxSkippedShown = 20
const maxNamesShown = 5
export const mistakesTitle = 'Most common mistakes'
export const stuckTitle = 'Where learners are stuck'
