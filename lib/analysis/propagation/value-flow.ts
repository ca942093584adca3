import { isClient } from '../../simulator/protocol/message.ts'
import type { DropReason, EventOf, TraceEvent } from '../../simulator/trace/event.ts'
import { createTraceReader, type TraceFold } from '../../simulator/trace/incremental.ts'
import type { Trace } from '../../simulator/trace/trace.ts'
import { containsValue, type TraceIndex } from '../../simulator/trace/trace-index.ts'
import type { NetworkView } from './network-view.ts'
import { getFirstAppearance, type PropagatedValue, toPayloadValue } from './propagation.ts'
import { isAck } from './traffic.ts'

/** A message between two nodes. `endsAt` is Infinity if it's still in flight when the run ends. */
export type ValueTransmission = {
  from: string
  to: string
  sentAt: number
  endsAt: number
  outcome: 'arrives' | DropReason
  /** Includes an ack that was sent as a message of its own. */
  isReply: boolean
  /** The message made its receiver drop the value, but doesn't contain it. */
  isEviction?: true
}

type FlowMessages = {
  /** Message numbers, including client traffic. Undefined means all messages. */
  messages: Set<number> | undefined
  /** Node-to-node messages in send order. */
  transmissions: ValueTransmission[]
  /** The transmissions on each directed link that was used, keyed like "n1 n2". */
  links: Map<string, ValueTransmission[]>
}

/** Collects the messages that carry `value` and were sent at `from` or later, or all messages if there's no value. */
function foldFlowMessages(value: PropagatedValue | undefined, from: number): TraceFold<FlowMessages> {
  const flow: FlowMessages = { messages: value && new Set(), transmissions: [], links: new Map() }
  const payload = value && toPayloadValue(value)
  const undelivered = new Map<number, ValueTransmission>()

  function addMessage({ message, src, dest, at, body }: EventOf<'send'>): ValueTransmission | undefined {
    flow.messages?.add(message)
    if (src === dest || isClient(src) || isClient(dest)) return undefined
    const transmission: ValueTransmission = {
      from: src,
      to: dest,
      sentAt: at,
      endsAt: Infinity,
      outcome: 'arrives',
      isReply: isAck(body),
    }
    const onLink = flow.links.getOrInsert(`${src} ${dest}`, [])
    for (const list of [flow.transmissions, onLink])
      list.splice(list.findLastIndex(({ sentAt }) => sentAt <= at) + 1, 0, transmission)
    return transmission
  }

  function addSend(send: EventOf<'send'>): void {
    if (payload !== undefined && !containsValue(send.body, payload)) return
    const transmission = addMessage(send)
    if (transmission) undelivered.set(send.message, transmission)
  }

  /** A message ends at its first delivery, or else at its first drop. A dropped one may still arrive as a duplicate. */
  function addOutcome(event: EventOf<'deliver' | 'drop'>): void {
    const transmission = undelivered.get(event.message)
    if (transmission === undefined || (event.kind === 'drop' && transmission.outcome !== 'arrives')) return
    transmission.endsAt = event.at
    transmission.outcome = event.kind === 'drop' ? event.reason : 'arrives'
    if (event.kind === 'deliver') undelivered.delete(event.message)
  }

  /** Adds a message that evicted the value without containing it, such as a newer write to the same key. */
  function addEviction({ cause }: EventOf<'forget'>, { events }: Trace): void {
    const delivery = events[cause ?? -1]
    const send = events[delivery?.cause ?? -1]
    if (delivery?.kind !== 'deliver' || send?.kind !== 'send' || flow.messages?.has(send.message)) return
    const transmission = addMessage(send)
    if (transmission === undefined) return
    transmission.endsAt = delivery.at
    transmission.isEviction = true
  }

  function append(event: TraceEvent, trace: Trace): void {
    if (event.at < from) return
    if (event.kind === 'send') addSend(event)
    else if (event.kind === 'deliver' || event.kind === 'drop') addOutcome(event)
    else if (event.kind === 'forget' && event.value === value?.value) addEviction(event, trace)
  }
  return { append, read: () => flow }
}

/** The messages that carry one value, or all messages if `value` is undefined. */
export type ValueFlow = FlowMessages & { value: PropagatedValue | undefined }

/** Only the selected value's flow is kept, because a long run has hundreds of large ones. */
const lastFlows = new WeakMap<
  TraceIndex,
  { value: PropagatedValue | undefined; read(trace: Trace): FlowMessages }
>()

export function buildValueFlow(
  { trace, index, isLive }: NetworkView,
  value: PropagatedValue | undefined,
): ValueFlow {
  let last = lastFlows.get(index)
  if (last === undefined || last.value !== value) {
    // A live view keeps moving on to new values, and can't afford to search all earlier messages for each.
    const from = isLive && value ? getFirstAppearance(value) : -Infinity
    last = { value, read: createTraceReader(foldFlowMessages(value, from)) }
    lastFlows.set(index, last)
  }
  return { ...last.read(trace), value }
}
