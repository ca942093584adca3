import { isDeepStrictEqual } from 'node:util'
import {
  formatList,
  formatObserved,
  formatSkew,
  formatTime,
  formatValue,
  pluralize,
} from '../../common/format.ts'
import { type Body, isClient, isHeader, isService, type Value } from '../../simulator/protocol/message.ts'
import { describeUnmatchedReply, inReplyToAdvice } from '../../simulator/protocol/parse-line.ts'
import { type EventOf, isDiscard, type TraceEvent } from '../../simulator/trace/event.ts'
import { envelopeBytes } from '../../simulator/trace/metrics.ts'
import { isLateReply, type Operation, type SentMessage } from '../../simulator/trace/trace-index.ts'
import { type ExcerptFocus, formatExcerpt } from './excerpt.ts'
import type { StateComparison } from './state-comparison.ts'

/** One step in the explanation of a failure. Diagrams and the shrinker use the fields; `text` is only displayed. */
export type Step = {
  /** `missing` is something that should have happened, and `note` is context. Neither has a trace event. */
  kind: TraceEvent['kind'] | 'missing' | 'note'
  /** A sentence or two. Renderers add the time. */
  text: string
  /** In simulated ms. */
  at: number
  /** An index into `Trace.events`. That event involves `node` and `link`. */
  eventId?: number
  /** The node that acted, or should have. Never a client. */
  node?: string | undefined
  link?: { from: string; to: string } | undefined
  value?: Value | undefined
  /** Marks the step that shows the bug; see `findCauseStep`. */
  isCause?: true
  /** Marks a step that the cause makes no sense without, such as the other side of a comparison. A short view keeps it. */
  isDecisive?: true
  /** Marks a message whose code is shown with the cause's, because the run doesn't show which of them has the bug. */
  showsCode?: true
  /** Marks a cause whose code is shown alone, without a call that led to it. */
  isSelfContained?: true
  /** Set if the check didn't cite this step; see `addContextSteps` and `addErrorSteps`. */
  isContext?: true
  /** The requests or faults that this step accounts for, if its event doesn't make that plain. */
  standsFor?: { kind: 'request' | 'fault'; count: number }
  /** A replica's state at this step, next to the state that it should have had. */
  comparison?: StateComparison
  /** The run passes with this one change to the step's message or fault; see `addCounterfactual`. */
  passesIf?: 'delivered' | 'lost' | 'removed'
  /**
   * Set if `text` only says that a message, or this `value` in it, was sent or received, so that an arrow can replace it.
   * Clear it if you change `text`. It's saved, but left out of `--json`.
   */
  restatesMessage?: { value?: Value | undefined } | undefined
}

type Subject = Pick<Step, 'node' | 'link' | 'value'>

/** The step to highlight: the marked one, else the last missing action, else the check's last step at a node. */
export function findCauseStep(steps: Step[]): Step | undefined {
  return (
    steps.find(({ isCause }) => isCause) ??
    steps.findLast(({ kind }) => kind === 'missing') ??
    steps.findLast(({ node, isContext }) => node !== undefined && !isContext)
  )
}

/** Step constructors. They take the time, node and link from the trace, so a step can't disagree with its event. */
export const step = {
  /** Any event, described in the caller's words. */
  event(event: TraceEvent, text: string, value?: Value): Step {
    const subject = getSubject(event)
    return {
      kind: event.kind,
      text,
      at: event.at,
      eventId: event.id,
      ...subject,
      value: value ?? subject.value,
    }
  },

  /** Something that `subject.node` should have done at, or from, time `at`. */
  missing(at: number, text: string, subject: Subject & { node: string }): Step {
    return { kind: 'missing', text, at, ...subject }
  },

  /** Context that isn't a single event, such as a total or a calculation. */
  note(at: number, text: string, subject: Subject = {}): Step {
    return { kind: 'note', text, at, ...subject }
  },

  /** One step for several events. `clause` counts them, and the time of the last one completes the sentence. */
  summary(kind: 'request' | 'fault', events: TraceEvent[], clause: string): Step {
    const [at = 0, ...later] = events.map((event) => event.at).sort((a, b) => a - b)
    const end = formatTime(later.at(-1) ?? at)
    const text = `${clause}${end === formatTime(at) ? '' : ` by ${end}`}.`
    return { kind: 'note', text, at, standsFor: { kind, count: events.length } }
  },

  cause(cause: Step): Step {
    return { ...cause, isCause: true }
  },

  decisive(decisive: Step): Step {
    return { ...decisive, isDecisive: true }
  },

  requested({ sent, client, node, request }: Operation, value?: Value): Step {
    const action = describeRequest(request)
    if (action) return step.event(sent.event, `${client} asked ${node} to ${action}.`, value)
    const sending =
      request.type === 'broadcast'
        ? `broadcast ${formatValue(request.message)}`
        : `sent ${formatBody(request)}`
    return step.event(sent.event, `${client} ${sending} to ${node}.`, value)
  },

  /** The node's reply to a client, or its absence. A long reply is quoted around its wrong `field`, or else around `value`. */
  replied(
    { sent, client, node, request, invokedAt, timedOutAt, unmatchedReply }: Operation,
    value?: Value,
    field?: string,
  ): Step {
    if (unmatchedReply !== undefined) {
      const { type, in_reply_to } = unmatchedReply.body
      const detail = describeUnmatchedReply(type, in_reply_to, request.msg_id)
      return step.event(unmatchedReply, `${node} ${detail}. ${inReplyToAdvice}.`, value)
    }
    const reply = sent.reply?.event
    const valueFocus = value === undefined ? undefined : { value }
    const focus = field === undefined ? valueFocus : { field }
    return reply === undefined
      ? step.missing(timedOutAt ?? invokedAt, `${node} never replied to ${client}.`, { node, value })
      : step.event(reply, `${node} replied ${formatReply(reply.body, focus)}.`, value)
  },

  /** Names `value` if given, and otherwise quotes the message. Also says why the message was dropped, if it was. */
  sent({ event, deliveries, drops }: SentMessage, value?: Value): Step {
    const payload = value === undefined ? formatBody(event.body) : formatValue(value)
    // If one copy of a duplicated message arrived, only a drop by the receiver matters.
    const drop = drops.find((other) => deliveries.length === 0 || isDiscard(other))
    const outcome = drop === undefined ? '' : ` ${describeDrop(drop, event.body)}`
    return restateMessage(event, `${event.src} sent ${payload} to ${event.dest}.${outcome}`, value)
  },

  /** A message's first delivery. Falls back to `sent` if it never arrived. A long message is quoted around `focus`. */
  received(message: SentMessage, value?: Value, focus?: ExcerptFocus): Step {
    const [delivery] = message.deliveries
    if (delivery === undefined) return step.sent(message, value)
    // The program didn't receive it, so it has the words of a drop.
    if (isLateReply(message)) return restateMessage(delivery, step.sent(message, value).text, value)
    const { body } = message.event
    const payload = value === undefined ? formatBody(body, focus) : formatValue(value)
    // An arrow's label wouldn't show the part that `focus` brought into the quote.
    const quotesHiddenPart = value === undefined && focus && payload !== formatBody(body)
    const createStep = quotesHiddenPart ? step.event : restateMessage
    return createStep(delivery, `${delivery.dest} received ${payload} from ${delivery.src}.`, value)
  },

  /** Like `received`, but doesn't quote the message, because a replica's serialized state is unreadable in a sentence. */
  delivered(delivery: EventOf<'deliver'>, body: Body, value?: Value): Step {
    const { src, dest } = delivery
    // A store's comparison shows the key and the value.
    const action = isClient(src) && body.key === undefined && describeRequest(body)
    const message = action ? `${src}'s request to ${action}` : `${src}'s "${body.type}" message`
    return restateMessage(delivery, `${dest} received ${message}.`, value)
  },

  /** `at` is when `from` could first have sent it. */
  neverSent(at: number, from: string, to: string, value: Value): Step {
    return step.missing(at, `${from} never sent ${formatValue(value)} to ${to}.`, {
      node: from,
      link: { from, to },
      value,
    })
  },

  /** A value appearing in, or disappearing from, a node's state. */
  stateChanged(event: EventOf<'learn' | 'forget'>): Step {
    const label = formatObserved(event)
    return step.event(event, `${event.node} ${event.kind === 'learn' ? 'stored' : 'no longer had'} ${label}.`)
  },

  /** A crash, restart, pause, resume, clock jump, partition or heal. */
  fault(event: FaultEvent): Step {
    return step.event(event, describeFault(event))
  },
}

function restateMessage(event: TraceEvent, text: string, value?: Value): Step {
  return { ...step.event(event, text, value), restatesMessage: { value } }
}

type FaultEvent = EventOf<'crash' | 'start' | 'pause' | 'resume' | 'clock' | 'partition' | 'heal'>

export function getSubject(event: TraceEvent): Subject {
  if ('node' in event) return { node: event.node, value: 'value' in event ? event.value : undefined }
  if (!('src' in event)) return {}
  const { src, dest } = event
  if (isClient(src) || isClient(dest)) return { node: isClient(src) ? dest : src }
  return { node: event.kind === 'deliver' ? dest : src, link: { from: src, to: dest } }
}

/** A verb phrase for a request to a replicated data type, such as `add 7`. */
function describeRequest({
  type,
  element,
  elements,
  add_set,
  remove_set,
  key,
  value,
}: Body): string | undefined {
  if ((type === 'add' || type === 'remove') && element !== undefined) return `${type} ${formatValue(element)}`
  if (type === 'vv_write') return `write ${formatValue(key)} = ${formatValue(value)}`
  if (type === 'kv_read' || type === 'vv_read') return `read ${formatValue(key)}`
  if (type !== 'merge') return undefined
  const parts = Object.entries({ elements, add_set, remove_set }).flatMap(([name, values]) =>
    Array.isArray(values) && values.length > 0 ? `${name} ${formatValue(values)}` : [],
  )
  return `merge ${parts.join(' and ') || 'nothing'}`
}

/** `write {"key":"x","value":1}` */
function formatBody(body: Body, focus?: ExcerptFocus): string {
  const fields = Object.entries(body).filter(([field]) => !isHeader(field))
  return fields.length === 0 ? body.type : `${body.type} ${formatExcerpt(Object.fromEntries(fields), focus)}`
}

function formatReply(body: Body, focus?: ExcerptFocus): string {
  const isOtherField = focus && 'field' in focus && !['value', 'ts'].includes(focus.field)
  if (body.type === 'kv_read_ok' && !isOtherField && body.value !== undefined && body.ts !== undefined)
    return `with ${formatValue(body.value)} (ts ${formatValue(body.ts)})`
  if (body.type !== 'error') return formatBody(body, focus)
  return body.code === undefined ? 'with an error' : `with error ${formatValue(body.code)}`
}

function describeDrop({ reason, src, dest }: EventOf<'drop'>, body: Body): string {
  switch (reason) {
    case 'loss':
      return 'The network lost the message.'
    case 'partition':
      return 'The partition dropped the message.'
    case 'manual':
      return 'You dropped the message.'
    case 'crashed':
      return `${dest} was down when it arrived.`
    case 'sender-crashed':
      return `${src} crashed before the message left.`
    case 'filter':
      return `${dest}'s node.filter rejected the message.`
    case 'unhandled':
      return `${dest} has no handler for "${body.type}".`
    case 'timed-out':
      return `It arrived after ${dest}'s request had timed out.`
    case 'too-large':
      return `The message had ${pluralize(envelopeBytes(src, dest, body), 'byte')}, so the network dropped it.`
    case 'no-such-node':
      return isService(dest) ? "This task doesn't provide that service." : "That node doesn't exist."
  }
}

function describeFault(event: FaultEvent): string {
  switch (event.kind) {
    case 'crash':
      return `${event.node} crashed and lost its state.`
    case 'start':
      return `${event.node} ${event.isRestart ? 'restarted' : 'started'}.`
    case 'pause':
      return `${event.node} paused.`
    case 'resume':
      return `${event.node} resumed.`
    case 'clock':
      return `${event.node}'s clock jumped ${event.stepMs < 0 ? 'back' : 'forward'} ${formatSkew(Math.abs(event.stepMs))}.`
    case 'partition': {
      const [{ from, to } = { from: [], to: [] }, ...others] = event.links
      const senders = formatList(from)
      const receivers = formatList(to)
      if (isDeepStrictEqual(others, [{ from: to, to: from }]))
        return `A partition separated ${senders} from ${receivers}.`
      // An example could mislead, because the failure may involve another of the links.
      if (others.length > 0) return 'A partition blocked several links.'
      return isDeepStrictEqual(from, to)
        ? `A partition isolated ${senders} from each other.`
        : `A one-way partition blocked messages from ${senders} to ${receivers}.`
    }
    case 'heal':
      return 'The partition healed.'
  }
}
