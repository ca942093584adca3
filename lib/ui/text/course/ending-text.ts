import { sum } from '../../../common/collections.ts'
import { formatFullList } from '../../../common/format.ts'
import { isOptional } from '../../../course/track/task.ts'
import type { OwnComparison } from '../../../demos/compare/own-programs.ts'
import type { RenderOptions } from '../../format/render-options.ts'
import { formatInlineCommand, wrap, wrapIndented } from '../../format/text.ts'
import { renderOwnComparison } from '../comparison/own-comparison.ts'
import type { TrackEntry } from './track-text.ts'

/** `entries` covers every task, and `maxStars` is how many stars a task offers. */
export type Ending = { entries: (TrackEntry & { maxStars: number })[]; comparison: OwnComparison }

/** What each required part builds, by its number. */
const achievements: Record<number, string> = {
  1: 'flooding, a spanning tree, random gossip, batching and partition recovery',
  2: 'peer sampling, fanout math, periodic rounds, anti-entropy and a tuned broadcast',
  3: 'a tree overlay, failover, a tree and gossip hybrid, and simulated partitions',
  4: 'a G-Set, a 2P-Set, a last-writer-wins store, version vectors and a benchmark',
}

/** Shown once every required task is passed. The verdict comes last, so that it stays on the screen. */
export function renderEnding({ entries, comparison }: Ending, style: RenderOptions): string[] {
  const { width, paint, symbols } = style
  const required = entries.filter(({ task }) => !isOptional(task))
  const subtracks = new Map(required.map(({ task }) => [task.subtrack.number, task.subtrack.title]))
  const stars = `${sum(required.map(({ stars, maxStars }) => Math.min(stars, maxStars)))} of ${sum(required.map(({ maxStars }) => maxStars))} stars`
  const missed = required.filter(({ stars, maxStars }) => stars < maxStars).map(({ task }) => task.number)
  const extra = entries.find(
    ({ task, status }) => isOptional(task) && task.subtrack.number > 0 && status !== 'passed',
  )
  const suggest = (text: string, command: string) =>
    `${text}: ${formatInlineCommand(`npx workbench ${command}`)}`
  const suggestions = [
    missed.length > 0 &&
      suggest(`Earn the remaining stars, in ${formatFullList(missed)}`, `hint ${missed[0]}`),
    extra && suggest(`Go beyond the track, with ${extra.task.title}`, `show ${extra.task.number}`),
    suggest('Practice for an interview', 'interview --practice'),
    suggest('Read the papers behind these designs', 'reading'),
  ]
  const listItem = (text: string) => wrapIndented(`  ${symbols.bullet} `, text, width)
  return [
    ...(comparison.rows.length > 0 ? [...renderOwnComparison(comparison, style), ''] : []),
    ...wrap(
      `${paint('good', symbols.passed)} ${paint('strong', `You passed all ${required.length} tasks, with ${stars}.`)}`,
      width,
    ),
    '',
    paint('title', 'What you built'),
    ...[...subtracks].flatMap(([number, title]) =>
      listItem(`${title}: ${achievements[number] ?? 'every task'}.`),
    ),
    '',
    paint('title', 'Where to go next'),
    ...suggestions.flatMap((text) => (text ? listItem(text) : [])),
  ]
}
