import type { Value } from '../../../simulator/protocol/message.ts'
import type { EventOf } from '../../../simulator/trace/event.ts'
import {
  containsValue,
  isLateReply,
  type Operation,
  type SentMessage,
} from '../../../simulator/trace/trace-index.ts'
import type { Run } from '../run.ts'

export type ReorderedRemoval = { removed: DeliveredMessage; added: DeliveredMessage }
export type DeliveredMessage = { sent: SentMessage; delivery: EventOf<'deliver'> }

/**
 * Finds a removal that reached `node` before the element did. A message that mentions the element counts as a removal
 * if its sender had already deleted the element or handled the client's remove request.
 */
export function findReorderedRemoval(
  run: Run,
  value: Value,
  removal: Operation,
  node: string,
): ReorderedRemoval | undefined {
  const { trace, index } = run
  const delivery = trace.events[run.replicas.learned(value).get(node)?.cause ?? -1]
  const sent = delivery?.kind === 'deliver' ? index.sent[delivery.message] : undefined
  const [removeRequest] = removal.sent.deliveries
  if (delivery?.kind !== 'deliver' || sent === undefined || removeRequest === undefined) return undefined
  const history = run.replicas
  if (!senderHadValue(run, sent, value)) return undefined
  const senderOnceHadValue = ({ event }: SentMessage) =>
    history.spansOf(event.src, value).some(({ startEvent }) => startEvent.id < event.id)
  const followsRemoveRequest = ({ event }: SentMessage) =>
    event.src === removal.node && event.id > removeRequest.id
  const isRemoval = (message: SentMessage) =>
    !senderHadValue(run, message, value) && (senderOnceHadValue(message) || followsRemoveRequest(message))
  for (const message of index.serverMessages) {
    const [arrival] = message.deliveries
    if (message.event.dest !== node || arrival === undefined || arrival.id >= delivery.id) continue
    if (containsValue(message.event.body, value) && !isLateReply(message) && isRemoval(message))
      return { removed: { sent: message, delivery: arrival }, added: { sent, delivery } }
  }
  return undefined
}

/** Whether the sender's reads still included the element, in which case the message doesn't announce its removal. */
export function senderHadValue(run: Run, { event }: SentMessage, value: Value): boolean {
  return run.replicas.has(event.src, value, findHandlerEnd(run, event))
}

/** The last event from the handler that sent a message. The trace records state changes after sends. */
function findHandlerEnd({ trace }: Run, { id, cause }: EventOf<'send'>): { id: number } {
  let last = id
  while (cause !== undefined && trace.events[last + 1]?.cause === cause) last++
  return { id: last }
}
