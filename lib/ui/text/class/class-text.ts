import type { ClassOverview, Standing } from '../../../grading/class/overview.ts'
import type { RenderOptions } from '../render-options.ts'
import { padEnd, pluralize, sanitize, truncate, wrapIndented } from '../text.ts'
import { skipReasonText } from './skip-reasons.ts'
import { markOf } from './standing.ts'

/** A class as a teacher reads it: who is how far, which mistakes are made most, and where people are stuck. */
export function classText(
  { tasks, learners, mistakes, stuck, skipped }: ClassOverview,
  pen: RenderOptions,
): string[] {
  const { paint, width, symbols } = pen
  if (learners.length === 0) return [nobody]
  const names = Math.min(Math.floor(width / 2), Math.max(...learners.map(({ learner }) => learner.length)))
  const row = (name: string, cells: string[]) =>
    truncate(
      `${padEnd(truncate(name, names, symbols.ellipsis), names)}  ${cells.join(' ')}`.trimEnd(),
      width,
      '',
    )
  const cell = (standing: Standing) => {
    const { sign, tone } = markOf(standing, symbols)
    return padEnd(paint(tone, sign), columnWidth)
  }
  return [
    paint(
      'strong',
      row(
        '',
        tasks.map(({ task }) => padEnd(task, columnWidth)),
      ),
    ),
    ...learners.map(({ learner, standings }) => row(sanitize(learner), standings.map(cell))),
    ...['', ...tasks.flatMap((task) => taskLines(task, learners, pen))],
    ...refusedLines(learners, pen),
    ...renderSkipped(skipped, pen),
    ...groupLines(
      mistakesTitle,
      mistakes.map(({ title, ...rest }) => ({ ...rest, what: title })),
      pen,
    ),
    ...groupLines(
      stuckTitle,
      stuck.map(({ at, ...rest }) => ({ ...rest, what: at })),
      pen,
    ),
  ]
}

function taskLines(
  { task, title }: ClassOverview['tasks'][number],
  learners: ClassOverview['learners'],
  { width, symbols }: RenderOptions,
): string[] {
  const words = learners.flatMap(({ standings }) =>
    standings.filter((one) => one.task === task).map((one) => markOf(one, symbols).word),
  )
  const amounts = [...new Set(words)].map(
    (word) => `${words.filter((other) => other === word).length} ${word}`,
  )
  return wrapIndented(`${padEnd(task, columnWidth)} `, `${title}: ${amounts.join(', ')}`, width)
}

function refusedLines(learners: ClassOverview['learners'], { width, paint }: RenderOptions): string[] {
  const lines = learners.flatMap(({ learner, standings }) =>
    standings.flatMap((one) =>
      one.kind === 'refused' || one.kind === 'broke'
        ? wrapIndented('  ', `${sanitize(learner)}, ${one.task}: ${sanitize(one.why)}`, width)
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

type Group = { task: string; what: string; learners: string[] }

function groupLines(title: string, groups: Group[], pen: RenderOptions): string[] {
  if (groups.length === 0) return []
  return [
    ...['', pen.paint('title', title)],
    ...groups.flatMap(({ task, what, learners }) =>
      wrapIndented(
        `${String(learners.length).padStart(4)}  `,
        `${task} ${sanitize(what)}: ${whoText(learners)}`,
        pen.width,
      ),
    ),
  ]
}

/** Names where they are few enough to be read. */
function whoText(learners: string[]): string {
  const named = learners.slice(0, mostNamed).map(sanitize).join(', ')
  const others = learners.length - mostNamed
  return others <= 0 ? named : `${named} and ${pluralize(others, 'other')}`
}

const nobody = 'This shard has no learners.'
const columnWidth = 4
const maxSkippedShown = 20
const mostNamed = 5
export const mistakesTitle = 'Mistakes, by how many made them'
export const stuckTitle = 'Where people are stuck'
