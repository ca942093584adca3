import { maxBy } from '../../common/collections.ts'
import { formatNumber, pluralize } from '../../common/format.ts'
import type { ReplicaComparison } from '../replicas/compare.ts'
import { areEqual, type ComparedItem, isComplete } from '../replicas/model.ts'
import { getLatencyLimit, measureConcurrency, measureSpread } from './latency.ts'

// A run can have thousands of values, so a frame has cells for only the rows that fit.

/** At most `size` items, centered on the index `focus` where possible, and how many are left on each side. */
export function sliceAround<Item>(items: Item[], focus: number, size: number) {
  const before = Math.max(0, Math.min(focus - Math.floor(size / 2), items.length - size))
  const visible = items.slice(before, before + size)
  return { before, visible, after: items.length - before - visible.length }
}

export type WindowOptions = {
  maxRows: number
  selected: ComparedItem | undefined
  /** Worst first. */
  marked: ComparedItem[]
  isFollowing?: boolean | undefined
}

/**
 * The newest items, or those around the selected one, in the run's order. The worst one is always among them. An item that
 * every node has shows the least, so it gives its row to one that is stranded or still spreading, oldest first.
 */
export function pickItems(
  comparison: ReplicaComparison,
  { maxRows, selected, marked, isFollowing }: WindowOptions,
): ComparedItem[] {
  const { network, model, items, failure } = comparison
  // Items without entries aren't written one after another, so none of them is the newest.
  const followsNewest =
    (isFollowing || selected === undefined) && items.some(({ entries }) => entries.length > 0)
  const all = items.filter((item) => item.exists || (item === selected && !followsNewest))
  if (all.length <= maxRows + 1) return all
  const keepFirst = (ranked: ComparedItem[]) => {
    const kept = [...new Set(ranked)].slice(0, maxRows)
    return all.filter((item) => kept.includes(item))
  }
  const incomplete = all.filter((item) => (item.isUndecided ? !areEqual(item.replicas) : !isComplete(item)))
  // Once playback reaches a failure, the items that it's about matter more than the newest.
  if (followsNewest && failure && failure.at <= comparison.at)
    return keepFirst([
      ...marked,
      ...all.filter((item) => item === selected),
      ...incomplete,
      ...all.toReversed(),
    ])

  // Under load, the newest few values have barely left their origin. A sample of them shows every stage of the spread.
  const concurrency = followsNewest && model.isWriteOnce ? measureConcurrency(network) : 0
  const stride = Math.max(
    1,
    Math.min(Math.round(concurrency / Math.max(1, maxRows - 3)), Math.floor(all.length / maxRows)),
  )
  const candidates = all.filter((_, index) => index % stride === 0)
  const focus = followsNewest
    ? candidates.length
    : candidates.indexOf(selected ?? (marked[0] as ComparedItem))
  const pick = (size: number) => sliceAround(candidates, focus, size).visible
  const isTimed = marked.length === 0 && getLatencyLimit(comparison) !== undefined
  const worst = isTimed ? maxBy(all, (item) => measureSpread(comparison, item)) : marked[0]
  const listed = pick(maxRows)
  const isWorstHidden = worst !== undefined && !listed.includes(worst)
  const picked = isWorstHidden && maxRows >= 3 ? [worst, ...pick(maxRows - 1)] : listed
  const isPinned = (item: ComparedItem) => item === worst || (item === selected && !followsNewest)
  const notable = picked.filter((item) => isPinned(item) || item.marked || !isComplete(item))
  return keepFirst([...notable, ...incomplete, ...picked.toReversed()])
}

/** For example, "6 more values, of which 1 is everywhere". */
export function describeOmittedItems(
  { model, items, failure }: ReplicaComparison,
  shown: ComparedItem[],
): string {
  const omitted = items.filter((item) => item.exists && !shown.includes(item))
  if (omitted.length === 0) return ''
  if ((failure && !model.isWriteOnce) || omitted.some(({ isUndecided }) => isUndecided))
    return pluralize(omitted.length, `more ${model.noun}`)
  const { length } = omitted.filter(isComplete)
  const state = `${length === 1 ? 'is' : 'are'} ${model.isWriteOnce ? '' : 'as expected '}everywhere`
  const share = length === omitted.length ? 'which' : `of which ${formatNumber(length)}`
  return `${pluralize(omitted.length, `more ${model.noun}`)}, ${share} ${state}`
}

export function describeOmittedNodes(above: number, below: number): string {
  return [above > 0 && `${pluralize(above, 'node')} above`, below > 0 && `${pluralize(below, 'node')} below`]
    .filter(Boolean)
    .join(', ')
}
