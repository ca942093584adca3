import { findPayloadValues, getWrittenValues, memoizePerRun, type Run } from '#checks'
import { broadcastWorkload as workload } from '#scenarios'
import { type SentMessage, type Value, valueKey } from '#trace'

export type ValueMessage = { sent: SentMessage; values: Value[]; keys: string[] }

/**
 * Finds the node-to-node messages that deliver values, in send order. Replies, `*_ack` messages and messages to a node
 * that had the value first are treated as acks, unless some node learned a value from a message of the same type.
 */
export const findValueMessages = memoizePerRun((run): ValueMessage[] => {
  const values = getWrittenValues(run, workload)
  const deliveryTypes = findDeliveryTypes(run)
  return run.index.serverMessages.flatMap((sent): ValueMessage[] => {
    const isDeliveryType = deliveryTypes.has(sent.event.body.type)
    if ((sent.isReply || isAck(sent)) && !isDeliveryType) return []
    const payload = findPayloadValues(sent.event.body, values).filter(
      (value) => isDeliveryType || !didReceiverLearnFirst(run, sent, value),
    )
    return payload.length === 0 ? [] : [{ sent, values: payload, keys: payload.map(valueKey) }]
  })
})

/** Every message that contains values, except `*_ack` types. A node may regard any of them as a delivery. */
export function findPossibleDeliveries(run: Run): ValueMessage[] {
  const values = getWrittenValues(run, workload)
  return run.index.serverMessages.flatMap((sent): ValueMessage[] => {
    if (isAck(sent)) return []
    const payload = findPayloadValues(sent.event.body, values)
    return payload.length === 0 ? [] : [{ sent, values: payload, keys: payload.map(valueKey) }]
  })
}

/**
 * Whether a node repeatedly sent a peer the same value in array payloads, as periodic anti-entropy does. Tree sends
 * and fallback sends can't be told apart in such a run.
 */
export function usesAntiEntropy(run: Run): boolean {
  const seen = new Set<string>()
  for (const { sent, keys } of findValueMessages(run)) {
    const { src, dest, body } = sent.event
    if (!Object.values(body).some((field) => Array.isArray(field))) continue
    for (const key of keys) {
      const sendKey = `${src} ${dest} ${body.type} ${key}`
      if (seen.has(sendKey)) return true
      seen.add(sendKey)
    }
  }
  return false
}

function didReceiverLearnFirst({ index }: Run, { event: { src, dest } }: SentMessage, value: Value): boolean {
  const learned = index.replicaState.get(valueKey(value))?.learned
  const [atReceiver, atSender] = [learned?.get(dest), learned?.get(src)]
  return atReceiver !== undefined && atSender !== undefined && atReceiver.id < atSender.id
}

function isAck({ event }: SentMessage): boolean {
  return event.body.type.endsWith('_ack')
}

/** The message types from which some node learned a value. */
function findDeliveryTypes({ trace, index }: Run): Set<string> {
  const types = new Set<string>()
  for (const event of trace.events) {
    const cause = event.kind === 'learn' ? trace.events[event.cause ?? -1] : undefined
    const type = cause?.kind === 'deliver' ? index.sent[cause.message]?.event.body.type : undefined
    if (type !== undefined) types.add(type)
  }
  return types
}
