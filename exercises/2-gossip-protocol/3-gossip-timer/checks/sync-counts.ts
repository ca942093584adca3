import { type Finding, fail, formatValue, getReplicaHistory, holds, pluralize, type Run, step } from '#checks'
import { containsValue, type Json, type SentMessage, type Value, valueKey } from '#trace'

/** A `gossip_sync` request and the `new_count` that the node reported for it. */
export type SyncExchange = {
  src: string
  node: string
  at: number
  values: Value[]
  newValues: Value[]
  reported: Json | undefined
  request: SentMessage
  reply: SentMessage
}

/** Every acknowledged `gossip_sync`, whether from a client or a node. */
export function findSyncExchanges(run: Run): SyncExchange[] {
  const { trace, index } = run
  const history = getReplicaHistory(run)
  return index.sent.flatMap((request): SyncExchange[] => {
    const { event, deliveries, reply } = request
    const { src, dest: node, body } = event
    const [arrival] = deliveries
    if (body.type !== 'gossip_sync' || arrival === undefined || reply?.event.body.type !== 'gossip_sync_ok')
      return []
    if (!Array.isArray(body.messages) || !trace.plan.nodes.includes(node)) return []
    const values = body.messages as Value[]
    const newValues = [...new Set(values)].filter(
      (value) => !history.hadValue(node, valueKey(value), arrival),
    )
    return [
      { src, node, at: arrival.at, values, newValues, reported: reply.event.body.new_count, request, reply },
    ]
  })
}

/** `new_count` must be the number of values that were new, either on arrival or when the node processed them. */
export function checkNewCounts(run: Run): Finding {
  const wrong = findSyncExchanges(run).find(
    (sync) => sync.reported !== sync.newValues.length && !isValidDelayedCount(run, sync),
  )
  if (wrong === undefined) return holds
  const { node, at, values, newValues, reported, request, reply } = wrong
  return fail({
    reason: 'wrong-new-count',
    message: `${node} reported new_count: ${formatValue(reported)}, expected ${newValues.length}. Of the ${pluralize(values.length, 'value')} it received, only distinct new ones count.`,
    at,
    expected: newValues.length,
    actual: reported,
    steps: [step.received(request), step.cause(step.sent(reply))],
  })
}

/** Whether the count omits only values that another message delivered before the node replied. */
function isValidDelayedCount({ index }: Run, { node, newValues, reported, reply }: SyncExchange): boolean {
  if (typeof reported !== 'number' || reported > newValues.length) return false
  const received = index.sent.filter(({ deliveries }) =>
    deliveries.some(({ dest, id }) => dest === node && id < reply.event.id),
  )
  // A single match is this request itself.
  const exclusiveValues = newValues.filter(
    (value) => received.filter(({ event }) => containsValue(event.body, value)).length === 1,
  )
  return reported >= exclusiveValues.length
}
