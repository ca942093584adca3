import { groupBy } from '../../../common/collections.ts'
import type { Json } from '../../../simulator/protocol/message.ts'
import type { Operation } from '../../../simulator/trace/trace-index.ts'
import { findLastAccesses, findView, listNumbers, type StoreAccess } from './store-accesses.ts'

/** Where a program keeps its counter in a key-value service. */
export type StoredCount = {
  service: string
  keys: Json[]
  /** When the final reads began. */
  total: number
  /** The accesses that led to that total. */
  history: StoreAccess[]
  /** The part of the counter in these keys, as a node saw it or as it really was. */
  sum(accesses: StoreAccess[], version: Version): number
}

type Version = 'seen' | 'before' | 'after'

/**
 * A store may also hold locks, versions and dummy writes. Numbers whose keys and fields differ only in their digits,
 * such as "count-n0" and "count-n1", form a group. A group is taken for the counter only on evidence: every final read
 * returned its sum as a node had seen it, or its sum is exactly the acknowledged total.
 */
export function findStoredCount(
  accesses: StoreAccess[],
  finalReads: Operation[],
  acknowledged: number,
): StoredCount | undefined {
  const firstReadId = Math.min(...finalReads.map(({ sent }) => sent.event.id))
  const history = accesses.filter(({ reply }) => reply.id < firstReadId)
  const latest = findLastAccesses(history)
  // A node may pass a read on to a leader, so any node's view counts.
  const nodes = [...new Set(accesses.map(({ request }) => request.src))]
  const reads = finalReads.map((read) => ({
    value: read.reply?.body.value,
    views: nodes.map((node) => findView(accesses, node, read)),
  }))
  const keysByGroup = groupBy(
    latest.flatMap((access) => [...sumByGroup([access], 'after').keys()].map((group) => ({ group, access }))),
    ({ group }) => group,
  )
  const candidates = [...keysByGroup].map(([group, members]) => {
    const sum: StoredCount['sum'] = (some, version) => sumByGroup(some, version).get(group) ?? 0
    const keys = members.map(({ access }) => access)
    return { keys, sum, total: sum(keys, 'after') }
  })
  const wasRead = ({ keys, sum }: (typeof candidates)[number]) => {
    const slots = new Set(keys.map(({ slot }) => slot))
    return reads.every(({ value, views }) =>
      views
        .map((view) => view.filter(({ slot }) => slots.has(slot)))
        .some((view) => view.length === slots.size && sum(view, 'seen') === value),
    )
  }
  // Any unused number is 0, so a match with 0 is no evidence.
  const nonzero = candidates.filter(({ total }) => total !== 0)
  const found = nonzero.find(wasRead) ?? nonzero.find(({ total }) => total === acknowledged)
  if (found === undefined) return undefined
  const requests = found.keys.map(({ request }) => request)
  return {
    service: requests[0]?.dest ?? '',
    keys: requests.map(({ body }) => body.key ?? null),
    total: found.total,
    history,
    sum: found.sum,
  }
}

function sumByGroup(accesses: StoreAccess[], version: Version): Map<string, number> {
  const sums = new Map<string, number>()
  for (const access of accesses)
    for (const { path, number } of listNumbers(access[version], access.slot)) {
      const group = path.replace(/\d+/g, '#')
      sums.set(group, (sums.get(group) ?? 0) + number)
    }
  return sums
}
