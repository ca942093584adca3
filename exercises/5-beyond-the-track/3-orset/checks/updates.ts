import { findPartitions, getReplicaHistory, memoizePerRun, type Run } from '#checks'
import { convergeWithinMs } from '#scenarios'
import { type EventOf, type Value, valueKey } from '#trace'

/** An acknowledged add or remove. `at` is when it reached the node. */
export type Update = {
  kind: 'add' | 'remove'
  value: Value
  key: string
  node: string
  at: number
  arrival: EventOf<'deliver'>
}

/** All updates, in arrival order. */
export const findUpdates = memoizePerRun(({ index }: Run): Update[] =>
  index.operations
    .flatMap(({ request, node, sent }): Update[] => {
      const [arrival] = sent.deliveries
      const { type, element } = request
      if (arrival === undefined || (type !== 'add' && type !== 'remove')) return []
      if (sent.reply?.event.body.type !== `${type}_ok`) return []
      const value = element as Value
      return [{ kind: type, value, key: valueKey(value), node, at: arrival.at, arrival }]
    })
    .sort((a, b) => a.arrival.id - b.arrival.id),
)

export function groupUpdatesByKey(run: Run): Map<string, Update[]> {
  const byKey = new Map<string, Update[]>()
  for (const update of findUpdates(run)) byKey.set(update.key, [...(byKey.get(update.key) ?? []), update])
  return byKey
}

/** Whether `update`'s node had observed `prior` when `update` arrived. Undefined if that depends on gossip timing. */
export function hadObserved(run: Run, update: Update, prior: Update): boolean | undefined {
  if (update.node === prior.node) return prior.arrival.id < update.arrival.id
  if (update.at <= prior.at) return false
  const partition = findPartitions(run).find(({ links }) => links.has(`${prior.node}>${update.node}`))
  const [from, to] = partition === undefined ? [update.at, update.at] : [partition.from, partition.to]
  if (from <= prior.at && update.at <= to && partition !== undefined) return false
  const connectedMs = Math.max(Math.min(from, update.at) - prior.at, update.at - Math.max(to, prior.at))
  return connectedMs >= convergeWithinMs ? true : undefined
}

/** An element survives if some add wasn't observed by any remove. Undefined if either result is valid. */
export function getExpectedState(run: Run, updates: Update[]): 'present' | 'absent' | undefined {
  const removals = updates.filter(({ kind }) => kind === 'remove')
  const states = updates
    .filter(({ kind }) => kind === 'add')
    .map((addition) => {
      const observed = removals.map((removal) => hadObserved(run, removal, addition))
      if (observed.includes(true)) return 'absent'
      return observed.includes(undefined) ? undefined : 'present'
    })
  if (states.includes('present')) return 'present'
  return states.includes(undefined) ? undefined : 'absent'
}

/** Whether the element was in the node's set right after the node handled the update. */
export function isVisibleAfter(run: Run, { node, key, arrival }: Update): boolean {
  const { events } = run.trace
  let { id } = arrival
  while (events[id + 1]?.cause === arrival.id) id++
  return getReplicaHistory(run).hadValue(node, key, { id })
}

export function wasVisibleBefore(run: Run, { node, key, arrival }: Update): boolean {
  return getReplicaHistory(run).hadValue(node, key, arrival)
}

export function getFinalHolders({ index }: Run, key: string): ReadonlySet<string> {
  return index.replicaState.get(key)?.holders ?? new Set()
}
