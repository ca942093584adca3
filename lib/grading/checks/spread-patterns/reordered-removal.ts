import { type Value, valueKey } from '../../../simulator/protocol/message.ts'
import type { EventOf } from '../../../simulator/trace/event.ts'
import { containsValue, type Operation, type SentMessage } from '../../../simulator/trace/trace-index.ts'
import type { Run } from '../run.ts'
import { getReplicaHistory } from '../values/replica-history.ts'

/** The message that told a node of a removal, and the later one by which the element itself came. */
export type ReorderedRemoval = { removed: DeliveredMessage; added: DeliveredMessage }
export type DeliveredMessage = { sent: SentMessage; delivery: EventOf<'deliver'> }

/**
 * A removal that came to a node before the element did, which then stayed there. A message with the element tells of
 * its removal if the sender no longer showed it, or was the node at which it was removed.
 */
export function findReorderedRemoval(
  run: Run,
  value: Value,
  removal: Operation,
  node: string,
): ReorderedRemoval | undefined {
  const { trace, index } = run
  const key = valueKey(value)
  const delivery = trace.events[index.replicaState.get(key)?.learned.get(node)?.cause ?? -1]
  const sent = delivery?.kind === 'deliver' ? index.sent[delivery.message] : undefined
  const [removedAt] = removal.sent.deliveries
  if (delivery?.kind !== 'deliver' || sent === undefined || removedAt === undefined) return undefined
  const knowing = getReplicaHistory(run)
  const showed = ({ event }: SentMessage) => knowing.hadValue(event.src, key, stepEnd(run, event))
  if (!showed(sent)) return undefined
  const tells = (one: SentMessage) =>
    !showed(one) &&
    (knowing.spans(one.event.src, key).some(({ from }) => from.id < one.event.id) ||
      (one.event.src === removal.node && one.event.id > removedAt.id))
  for (const one of index.serverMessages) {
    const [arrival] = one.deliveries
    if (one.event.dest !== node || arrival === undefined || arrival.id >= delivery.id) continue
    if (containsValue(one.event.body, value) && tells(one))
      return { removed: { sent: one, delivery: arrival }, added: { sent, delivery } }
  }
  return undefined
}

/** The last event of the step in which a message was sent: only then is seen what the step made of the node. */
function stepEnd({ trace }: Run, { id, cause }: EventOf<'send'>): { id: number } {
  let last = id
  while (cause !== undefined && trace.events[last + 1]?.cause === cause) last++
  return { id: last }
}
