import { type Finding, formatTime, formatValue, getReplicaHistory, holds, pluralize, type Run } from '#checks'
import { containsValue, type SentMessage, type Value, valueKey } from '#trace'

/** A `gossip_sync` that was answered: which of its values were new to the node, and how many it said were. */
export type Counted = {
  src: string
  node: string
  at: number
  list: Value[]
  fresh: Value[]
  said: unknown
  answer: SentMessage
}

/** Every answered `gossip_sync` of the run, clients' and nodes' alike. What a node learned is what its `read` shows. */
export function countedSyncs(run: Run): Counted[] {
  const { trace, index } = run
  const knowing = getReplicaHistory(run)
  return index.sent.flatMap(({ event, deliveries, reply }): Counted[] => {
    const { src, dest: node, body } = event
    const [arrival] = deliveries
    if (body.type !== 'gossip_sync' || arrival === undefined || reply?.event.body.type !== 'gossip_sync_ok')
      return []
    if (!Array.isArray(body.messages) || trace.plan.nodes.includes(node) === false) return []
    const list = body.messages as Value[]
    const fresh = [...new Set(list)].filter((value) => !knowing.hadValue(node, valueKey(value), arrival))
    return [{ src, node, at: arrival.at, list, fresh, said: reply.event.body.new_count, answer: reply }]
  })
}

/** `new_count` is the number of values that the node did not know, when they came or when it got round to them. */
export function newCountsAreRight(run: Run): Finding {
  const wrong = countedSyncs(run).find(
    (counted) => counted.said !== counted.fresh.length && !isCountedLater(run, counted),
  )
  if (wrong === undefined) return holds
  const { src, node, at, list, said } = wrong
  const fresh = wrong.fresh.length
  return {
    kind: 'fails',
    at,
    message: `At ${formatTime(at)} ${node} got a "gossip_sync" with ${pluralize(list.length, 'value')} from ${src}, of which ${fresh === 0 ? 'none was' : `${fresh} ${fresh === 1 ? 'was' : 'were'}`} new to it. Its answer should say new_count ${fresh}, and said ${formatValue(said as never)}.`,
  }
}

/** Whether only such values are left out as another message had brought before the node answered. */
function isCountedLater({ index }: Run, { node, fresh, said, answer }: Counted): boolean {
  if (typeof said !== 'number' || said > fresh.length) return false
  const came = index.sent.filter(({ deliveries }) =>
    deliveries.some(({ dest, id }) => dest === node && id < answer.event.id),
  )
  // One of them is the gossip_sync itself.
  const own = fresh.filter(
    (value) => came.filter(({ event }) => containsValue(event.body, value)).length === 1,
  )
  return said >= own.length
}
