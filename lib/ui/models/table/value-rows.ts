import { maxBy } from '../../../common/collections.ts'
import type { PropagationModel } from './table-model.ts'

/** The model's columns to draw as rows. The worst one is `pinned` above them, unless it's among them anyway. */
export type ValueRows = { pinned: number | undefined; listed: number[]; stride: number }

type RowOptions = {
  count: number
  isFollowing: boolean
  /** Once playback reaches a failure, the values that it affects matter more than the newest. */
  hasFailed?: boolean
  /** How many values usually spread at once. */
  concurrency: number
  /** Ranks values that have the same mark, or none. Undefined if the run has no latencies. */
  getLatency: ((column: number) => number) | undefined
}

/** Picks the newest values, or those around the selected one. */
export function pickValueRows(
  model: PropagationModel,
  { count, isFollowing, hasFailed, concurrency, getLatency }: RowOptions,
): ValueRows {
  const { writtenColumns, focusColumn, columns, noun } = model
  const followsNewest = isFollowing && noun === 'value'
  if (followsNewest && hasFailed && model.marked.some(({ mark }) => mark !== 'late')) {
    const ranked = new Set([...model.marked.map(({ column }) => column), ...writtenColumns.toReversed()])
    return { pinned: undefined, listed: [...ranked].slice(0, count).sort((a, b) => a - b), stride: 1 }
  }
  const selected = followsNewest || columns.length === 0 ? [] : [focusColumn]
  const all = [...new Set([...writtenColumns, ...selected])].sort((a, b) => a - b)
  // Under load, the newest few values have barely left their origin. A sample of them shows every stage of the spread.
  const sampling = Math.min(Math.round(concurrency / Math.max(1, count - 3)), Math.floor(all.length / count))
  const stride = followsNewest ? Math.max(1, sampling) : 1
  const candidates = all.filter((column) => column % stride === 0)
  const focus = followsNewest ? candidates.length : candidates.indexOf(focusColumn)
  const pick = (size: number) => {
    const first = Math.max(0, Math.min(focus - Math.floor(size / 2), candidates.length - size))
    return candidates.slice(first, first + size)
  }
  const worst = findWorstColumn(model, getLatency)
  const listed = pick(count)
  if (worst === undefined || listed.includes(worst) || count < 3) return { pinned: undefined, listed, stride }
  return { pinned: worst, listed: pick(count - 1), stride }
}

function findWorstColumn(
  { marked, writtenColumns }: PropagationModel,
  getLatency: RowOptions['getLatency'],
): number | undefined {
  const [first] = marked
  // Any other mark is worse than being late, and the headline describes the first.
  if (getLatency === undefined || marked.some(({ mark }) => mark !== 'late')) return first?.column
  return maxBy(first ? marked.map(({ column }) => column) : writtenColumns, getLatency)
}
