import { abbreviateLine } from '../../common/abbreviate.ts'
import { escapeText } from '../../common/escape.ts'
import { formatList, formatObserved, pluralize } from '../../common/format.ts'
import type { Arrow, ExplainedEvent, NodeChange } from '../../report/explanation.ts'
import type { Run } from '../../rules/checks/run.ts'
import { type Step, step } from '../../rules/checks/steps.ts'
import type { RecordedCall } from '../../runtime/program/code-recording.ts'
import { type Body, isClient, type Value } from '../../simulator/protocol/message.ts'
import { type EventOf, isDiscard, type TraceEvent } from '../../simulator/trace/event.ts'
import { envelopeBytes } from '../../simulator/trace/metrics.ts'
import { observesReplicas } from '../../simulator/trace/plan.ts'
import type { SentMessage } from '../../simulator/trace/trace-index.ts'
import type { CallIndex } from './calls.ts'
import { describeCall, formatMessage } from './wording.ts'

const maxErrorLength = 110

const counterfactuals = {
  delivered: 'If this message had arrived, the run would pass.',
  lost: 'If this message had been lost, the run would pass.',
  removed: 'Without this fault, the run would pass.',
}

const dropLabels: Record<EventOf<'drop'>['reason'], string> = {
  loss: 'lost',
  partition: 'partitioned',
  manual: 'dropped',
  crashed: 'receiver down',
  'sender-crashed': 'sender crashed',
  filter: 'filtered out',
  unhandled: 'no handler',
  'timed-out': 'after the timeout',
  'no-such-node': 'no such node',
  'too-large': 'too large',
}

/** One of a check's steps as an event. `value` is what the failure is about. */
export function describeStep(cited: Step, run: Run, value?: Value): ExplainedEvent {
  const { at, eventId, comparison, passesIf, restatesMessage } = cited
  const event = run.trace.events[eventId ?? -1]
  const text = passesIf ? `${cited.text} ${counterfactuals[passesIf]}` : cited.text
  const base = { at, node: cited.node, eventId, text, changes: [], comparison }
  if (cited.kind === 'missing' || event === undefined)
    return { ...base, kind: cited.kind === 'missing' ? 'missing' : 'note' }
  if (!('message' in event)) return { ...base, kind: isFault(event) ? 'fault' : 'note' }
  if (isClient(event.src) || isClient(event.dest)) return { ...base, kind: 'client' }
  const message = run.index.sent[event.message] as SentMessage
  // The arrow can't stand in for a check's own words, or for a quote of something other than the step's value.
  const isRedundant = restatesMessage !== undefined && restatesMessage.value === cited.value
  const remark = isRedundant ? passesIf && counterfactuals[passesIf] : text
  const node = event.kind === 'deliver' ? event.dest : event.src
  const arrow = { ...describeArrow(message, event, run.replicas.payloadOf(value)), remark }
  return { ...base, node, kind: 'message', arrow: spellOutError(arrow, message.event.body) }
}

/** A label has no room for an error's text, which is the part that matters. */
function spellOutError(arrow: Arrow, { type, code, text }: Body): Arrow {
  if (type !== 'error' || typeof text !== 'string' || text === '' || arrow.remark) return arrow
  const quote = abbreviateLine(escapeText(text), maxErrorLength, '...')
  const label = typeof code === 'number' ? `error ${code}` : 'error'
  return { ...arrow, label, remark: `${arrow.from}'s error says: ${quote}` }
}

function describeArrow(
  { event: { src, dest, body }, deliveries, drops }: SentMessage,
  event: TraceEvent,
  value: Value | undefined,
): Arrow {
  const label = formatMessage(body, value)
  const drop = drops.find((other) => deliveries.length === 0 || isDiscard(other))
  if (drop) {
    const size = drop.reason === 'too-large' ? `: ${pluralize(envelopeBytes(src, dest, body), 'byte')}` : ''
    return { from: src, to: dest, label, outcome: 'dropped', dropReason: dropLabels[drop.reason] + size }
  }
  return { from: src, to: dest, label, outcome: event.kind === 'deliver' ? 'delivered' : 'in-flight' }
}

const faultKinds = ['crash', 'start', 'pause', 'resume', 'clock', 'partition', 'heal'] as const

export const isFault = (event: TraceEvent): event is EventOf<(typeof faultKinds)[number]> =>
  faultKinds.some((kind) => kind === event.kind)

/** A message or a fault that no check has described. */
export function describeTraceEvent(event: TraceEvent, run: Run, value?: Value): ExplainedEvent | undefined {
  if (isFault(event)) return describeStep(step.fault(event), run)
  if (!('message' in event)) return undefined
  const message = run.index.sent[event.message] as SentMessage
  const { src, dest, body } = message.event
  if (event.kind === 'timeout')
    return describeStep(step.event(event, `${src}'s ${body.type} to ${dest} timed out.`), run)
  if (isClient(dest))
    return describeStep(
      step.event(event, `${src} replied ${formatMessage(body, value, 60)} to ${dest}.`),
      run,
    )
  return describeStep(
    {
      ...(event.kind === 'deliver' ? step.received(message) : step.sent(message)),
      at: event.at,
      eventId: event.id,
    },
    run,
    value,
  )
}

/** A call that no step cites: the message that it handled, or else its timer. */
export function describeUncitedCall(call: RecordedCall, calls: CallIndex, value?: Value): ExplainedEvent {
  const { at, node, eventId } = call
  const trigger = calls.run.trace.events[eventId ?? -1]
  return (
    (trigger && describeTraceEvent(trigger, calls.run, value)) ?? {
      at,
      node,
      eventId,
      kind: 'timer',
      text: `${describeCall(call, calls)}.`,
      changes: [],
    }
  )
}

/** How a delivery changed what its receiver's reads return. With `only`, other values are left out. */
export function listReplicaChanges(delivery: TraceEvent, { trace }: Run, only?: Value): NodeChange[] {
  if (!observesReplicas(trace.plan)) return []
  const changed: EventOf<'learn' | 'forget'>[] = []
  // A handler's changes are observed after it returns, within the same instant.
  for (let id = delivery.id + 1; trace.events[id]?.at === delivery.at; id++) {
    const event = trace.events[id] as TraceEvent
    if ((event.kind === 'learn' || event.kind === 'forget') && event.cause === delivery.id)
      changed.push(event)
  }
  const relevant = changed.some(({ value }) => value === only)
    ? changed.filter(({ value }) => value === only)
    : changed
  return (['learn', 'forget'] as const).flatMap((kind) => {
    const events = relevant.filter((event) => event.kind === kind)
    const [first] = events
    if (first === undefined) return []
    // A new entry for a key implies that the old one is gone.
    const isOverwritten = kind === 'forget' && first.record && relevant.length > events.length
    if (isOverwritten) return []
    const values = formatList(events.map(formatObserved), 3)
    return { node: first.node, text: `${kind === 'learn' ? 'stores' : 'drops'} ${values}`, isVariable: false }
  })
}
