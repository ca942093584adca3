import { sum } from '../../common/collections.ts'
import { formatFullList } from '../../common/format.ts'
import { isOptional, type Task } from '../../course/track/task.ts'
import type { OwnComparison } from '../../demos/compare/own-programs.ts'
import type { RenderOptions } from '../format/render-options.ts'
import { formatInlineCommand, wrap, wrapIndented } from '../format/text.ts'
import { renderOwnComparison } from '../pictures/comparison/own-comparison.ts'
import type { TrackEntry } from './track-text.ts'

/** `entries` covers every task. `maxStars` and `allChallenges` are what a task offers. Go can't earn `unreachableStars` of them. */
export type Ending = {
  entries: (TrackEntry & {
    maxStars: number
    unreachableStars?: number
    allChallenges?: string[] | undefined
  })[]
  comparison: OwnComparison
}

/** What each required part builds, by its number. */
const achievements: Record<number, string> = {
  1: 'flooding, a spanning tree, random gossip, batching and partition recovery',
  2: 'peer sampling, fanout math, periodic rounds, anti-entropy and a tuned broadcast',
  3: 'a tree overlay, failover, a tree and gossip hybrid, and simulated partitions',
  4: 'a G-Set, a 2P-Set, a last-writer-wins store, version vectors and a benchmark',
}

/** Printed once every required task is passed. The verdict comes last, so that it stays on the screen. */
export function renderEnding({ entries, comparison }: Ending, style: RenderOptions): string[] {
  return [...renderOwnComparison(comparison, style), '', ...renderTrackProgress(entries, style)]
}

/** The parts that the learner has finished, and what's left. */
export function renderTrackProgress(entries: Ending['entries'], style: RenderOptions): string[] {
  const { width, paint, symbols, hideCommandHints } = style
  const required = entries.filter(({ task }) => !isOptional(task))
  const open = required.filter(({ status }) => status !== 'passed').map(({ task }) => task)
  const finishedParts = new Map(required.map(({ task }) => [task.subtrack.number, task.subtrack.title]))
  for (const { subtrack } of open) finishedParts.delete(subtrack.number)
  const earnedStars = sum(required.map(({ stars, maxStars }) => Math.min(stars, maxStars)))
  const availableStars = sum(required.map(({ maxStars }) => maxStars))
  const stars = `${earnedStars} of ${availableStars} stars`
  const missed = required
    .filter(
      ({ status, stars, maxStars, unreachableStars = 0 }) =>
        status === 'passed' && stars < maxStars - unreachableStars,
    )
    .map(({ task }) => task.number)
  const extra = entries.find(
    ({ task, status }) => isOptional(task) && task.subtrack.number > 0 && status !== 'passed',
  )
  const suggest = (text: string, command: string, keys: string) =>
    `${text}: ${hideCommandHints ? keys : formatInlineCommand(`npx workbench ${command}`)}`
  const suggestTask = (text: string, { number, title }: Task) =>
    suggest(`${text}, with ${title}`, `show ${number}`, `open ${number} in the task list.`)
  const challenges = entries.flatMap(({ task, challenges: solvedSlugs = [], allChallenges = [] }) =>
    allChallenges.map((slug) => ({ number: task.number, slug, isSolved: solvedSlugs.includes(slug) })),
  )
  const solved = challenges.filter(({ isSolved }) => isSolved)
  const unsolved = challenges.find(({ isSolved }) => !isSolved)
  const solvedTasks = formatFullList([...new Set(solved.map(({ number }) => number))])
  const suggestions = [
    unsolved &&
      suggest(
        'Break a program',
        `play ${unsolved.number} --challenge ${unsolved.slug}`,
        `press a on ${unsolved.number} in the task list.`,
      ),
    missed.length > 0 &&
      suggest(
        `Earn the remaining stars, in ${formatFullList(missed)}`,
        `hint ${missed[0]}`,
        'press h in a task for a hint.',
      ),
    open[0]
      ? suggestTask('Continue the track', open[0])
      : extra && suggestTask('Go beyond the track', extra.task),
    suggest('Practice for an interview', 'interview --practice', 'press s in the task list.'),
    suggest(
      'Read the papers behind these designs',
      'reading',
      'press s in the task list, then tab to Reading.',
    ),
  ]
  const listItem = (text: string) => wrapIndented(`  ${symbols.bullet} `, text, width)
  const built = [...finishedParts].flatMap(([number, title]) =>
    listItem(`${title}: ${achievements[number] ?? 'every task'}.`),
  )
  const verdict =
    open.length === 0
      ? `${paint('good', symbols.passed)} ${paint('strong', `You passed all ${required.length} tasks, with ${stars}.`)}`
      : paint(
          'strong',
          `You've passed ${required.length - open.length} of ${required.length} tasks, with ${stars}.`,
        )
  return [
    ...wrap(verdict, width),
    ...(solved.length === 0
      ? []
      : wrap(`You solved ${solved.length} of ${challenges.length} challenges, in ${solvedTasks}.`, width)),
    ...(built.length === 0 ? [] : ['', paint('title', 'What you built'), ...built]),
    '',
    paint('title', 'Where to go next'),
    ...suggestions.flatMap((text) => (text ? listItem(text) : [])),
  ]
}
