import { findPartitions, getReplicaHistory, memoizePerRun, type Run } from '#checks'
import { convergeWithinMs } from '#scenarios'
import { type EventOf, type Value, valueKey } from '#trace'

/** An addition or a removal that a node acknowledged, when it came to the node. */
export type Update = {
  kind: 'add' | 'remove'
  value: Value
  key: string
  node: string
  at: number
  arrival: EventOf<'deliver'>
}

/** All of them in the order they came. */
export const updatesOf = memoizePerRun(({ index }: Run): Update[] =>
  index.operations
    .flatMap(({ request, node, sent }): Update[] => {
      const [arrival] = sent.deliveries
      const { type, element } = request
      if (arrival === undefined || (type !== 'add' && type !== 'remove')) return []
      if (sent.reply?.event.body.type !== `${type}_ok`) return []
      const value = element as Value
      return [{ kind: type, value, key: valueKey(value), node, at: arrival.at, arrival }]
    })
    .sort((one, other) => one.arrival.id - other.arrival.id),
)

/** Those of each element, by key. */
export function updatesByKey(run: Run): Map<string, Update[]> {
  const byKey = new Map<string, Update[]>()
  for (const update of updatesOf(run)) byKey.set(update.key, [...(byKey.get(update.key) ?? []), update])
  return byKey
}

/** Whether the node of a removal had heard of an addition by then; undefined where it may or may not have. */
export function hadHeard(run: Run, removal: Update, addition: Update): boolean | undefined {
  if (removal.node === addition.node) return addition.arrival.id < removal.arrival.id
  if (removal.at <= addition.at) return false
  const cut = findPartitions(run).find(({ links }) => links.has(`${addition.node}>${removal.node}`))
  const [from, to] = cut === undefined ? [removal.at, removal.at] : [cut.from, cut.to]
  if (from <= addition.at && removal.at <= to && cut !== undefined) return false
  const free = Math.max(Math.min(from, removal.at) - addition.at, removal.at - Math.max(to, addition.at))
  return free >= convergeWithinMs ? true : undefined
}

/** What must become of an element: an addition stays unless somebody who had heard of it removed the element. */
export function fateOf(run: Run, updates: Update[]): 'there' | 'gone' | undefined {
  const removals = updates.filter(({ kind }) => kind === 'remove')
  const fates = updates
    .filter(({ kind }) => kind === 'add')
    .map((addition) => {
      const heard = removals.map((removal) => hadHeard(run, removal, addition))
      if (heard.includes(true)) return 'gone'
      return heard.includes(undefined) ? undefined : 'there'
    })
  if (fates.includes('there')) return 'there'
  return fates.includes(undefined) ? undefined : 'gone'
}

/** Whether its node showed the element when it had taken the update in. */
export function showsAfter(run: Run, { node, key, arrival }: Update): boolean {
  const { events } = run.trace
  let { id } = arrival
  while (events[id + 1]?.cause === arrival.id) id++
  return getReplicaHistory(run).hadValue(node, key, { id })
}

export function showedBefore(run: Run, { node, key, arrival }: Update): boolean {
  return getReplicaHistory(run).hadValue(node, key, arrival)
}

export function holdersOf({ index }: Run, key: string): ReadonlySet<string> {
  return index.replicaState.get(key)?.holders ?? new Set()
}
