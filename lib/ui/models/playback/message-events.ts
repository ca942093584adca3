import { formatJson, formatOffset } from '../../../common/format.ts'
import { memoizeFold } from '../../../grading/checks/memoize-per-run.ts'
import {
  type Body,
  harnessClientId,
  isClient,
  type Json,
  type Value,
  withoutIds,
} from '../../../simulator/protocol/message.ts'
import type { EventOf, TraceEvent } from '../../../simulator/trace/event.ts'
import { createTraceReader, foldEventsOfKind, type TraceFold } from '../../../simulator/trace/incremental.ts'
import type { Trace } from '../../../simulator/trace/trace.ts'
import { formatDuration, pluralize, sanitize } from '../../format/text.ts'

/** One row of a space-time diagram. */
export type DiagramEvent = {
  at: number
  /** The sender. Absent for local events. */
  from?: string
  /** The receiver, or the location of a local event. Absent for network-wide events. */
  to?: string
  kind: 'arrival' | 'loss' | 'in-flight' | 'event' | 'network' | 'note'
  /** Computed lazily for messages, because only a few of the thousands are ever displayed. */
  text: string
  /** The message number in the trace. */
  message?: number
  /** The value that a node forgot, or the request that it gave up on. */
  about?: Pick<EventOf<'forget'>, 'value' | 'record'> | { message: number }
  /** The same row, with the other values that the message delivered counted instead of listed. */
  follow?(value: Value): DiagramEvent
}

/**
 * Selects the trace events to draw. A message appears when it's delivered or dropped, or at the end if it's still
 * in flight. The harness's setup messages are hidden unless they cause an error reply or end the run.
 */
export function buildDiagramEvents(trace: Trace): DiagramEvent[] {
  return createTraceReader(foldDiagramEvents(trace.plan))(trace)
}

export function foldDiagramEvents(plan: Trace['plan']): TraceFold<DiagramEvent[]> {
  const sends: EventOf<'send'>[] = []
  const inFlight = new Set<EventOf<'send'>>()
  const rows: DiagramEvent[] = []
  /** Each node's last delivery if it's hidden, in case it turns out to have ended the run. */
  const hiddenDeliveries = new Map<string, { position: number; row: DiagramEvent }>()
  const learned = new Map<number, Value[]>()
  // A store entry's ID is already a readable label.
  const isStore = plan.observe !== undefined && 'keys' in plan.observe
  const formatLabel = (value: Value) => (isStore ? `${value}` : abbreviate(value))
  const listLearned: ListLearned = (delivery, followed) => {
    const values = learned.get(delivery) ?? []
    if (followed === undefined || values.length <= 2) return values.map(formatLabel)
    const own = values.filter((value) => value === followed).map(formatLabel)
    return [[...own, pluralize(values.length - own.length, 'other value')].join(' and ')]
  }

  function append(event: TraceEvent): void {
    if (event.kind === 'send') {
      sends[event.message] = event
      inFlight.add(event)
    } else if (event.kind === 'deliver' || event.kind === 'drop') appendOutcome(event)
    else if (event.kind === 'learn' && event.cause !== undefined)
      learned.set(event.cause, [...(learned.get(event.cause) ?? []), event.value])
    else {
      const row = toDiagramEvent(event, formatLabel)
      if (row !== undefined) rows.push(row)
    }
  }

  function appendOutcome(event: EventOf<'deliver' | 'drop'>): void {
    const send = sends[event.message]
    if (send === undefined) return
    inFlight.delete(send)
    const row = new MessageOutcome(event, send.body, listLearned)
    if (event.kind === 'deliver' && isSetupMessage(send, plan.contract)) {
      hiddenDeliveries.set(event.dest, { position: rows.length, row })
      return
    }
    if (event.kind === 'deliver') hiddenDeliveries.delete(event.dest)
    rows.push(row)
  }

  function read({ end }: Trace): DiagramEvent[] {
    const fatal = 'node' in end ? hiddenDeliveries.get(end.node) : undefined
    const unfinished = Array.from(
      inFlight,
      ({ message, at, src, dest, body }): DiagramEvent => ({
        at: end.at,
        from: src,
        to: dest,
        kind: 'in-flight',
        get text() {
          return `${summarizeBody(body)}: sent at ${formatDuration(at)}, still in flight`
        },
        message,
      }),
    )
    return (fatal ? rows.toSpliced(fatal.position, 0, fatal.row) : rows).concat(unfinished)
  }
  return { append, read }
}

type ListLearned = (delivery: number, followed?: Value) => string[]

/** A class, because creating tens of thousands of object literals with a getter is several times slower. */
class MessageOutcome implements DiagramEvent {
  readonly at: number
  readonly from: string
  readonly to: string
  readonly kind: 'loss' | 'arrival'
  readonly message: number
  readonly #event: EventOf<'deliver' | 'drop'>
  readonly #body: Body
  readonly #listLearned: ListLearned

  constructor(event: EventOf<'deliver' | 'drop'>, body: Body, listLearned: ListLearned) {
    this.at = event.at
    this.from = event.src
    this.to = event.dest
    this.kind = event.kind === 'drop' ? 'loss' : 'arrival'
    this.message = event.message
    this.#event = event
    this.#body = body
    this.#listLearned = listLearned
  }

  follow(value: Value): DiagramEvent {
    return new MessageOutcome(this.#event, this.#body, (delivery) => this.#listLearned(delivery, value))
  }

  get text(): string {
    const summary = summarizeBody(this.#body)
    // A narrow pane cuts off the end, and "n1 is" would say nothing.
    if (this.#event.kind === 'drop' && this.#event.reason === 'crashed')
      return `${describeDrop(this.#event)}: ${summary}`
    if (this.#event.kind === 'drop') return `${summary}: ${describeDrop(this.#event)}`
    const labels = this.#listLearned(this.#event.id)
    return labels.length === 0 ? summary : `${summary}; ${this.to} learns ${labels.join(', ')}`
  }
}

function toDiagramEvent(event: TraceEvent, formatLabel: (value: Value) => string): DiagramEvent | undefined {
  const { at } = event
  const createNodeEvent = (to: string, text: string): DiagramEvent => ({ at, to, kind: 'event', text })
  switch (event.kind) {
    case 'start':
      return event.isRestart ? createNodeEvent(event.node, `${event.node} restarts with no state`) : undefined
    case 'crash':
      return createNodeEvent(event.node, `${event.node} crashes`)
    case 'pause':
      return createNodeEvent(event.node, `${event.node} is paused`)
    case 'resume':
      return createNodeEvent(event.node, `${event.node} resumes`)
    case 'clock':
      return createNodeEvent(event.node, `${event.node}'s clock steps by ${formatOffset(event.stepMs)}`)
    case 'partition':
      return { at, kind: 'network', text: `partition "${event.name}" begins` }
    case 'heal':
      return { at, kind: 'network', text: `partition "${event.name}" heals` }
    case 'forget':
      return {
        ...createNodeEvent(event.node, `${event.node} no longer has ${formatLabel(event.value)}`),
        about: event,
      }
    case 'timeout':
      return {
        ...createNodeEvent(event.src, `${event.src} times out waiting for ${event.dest}`),
        about: event,
      }
    case 'log':
      return { at, to: event.node, kind: 'note', text: `${event.node} logs: ${event.text}` }
    case 'unreadable':
      return createNodeEvent(event.node, event.detail)
    case 'send':
    case 'deliver':
    case 'drop':
    case 'timer':
    case 'learn':
    case 'repeat':
      return undefined
  }
}

/** Error replies don't count as routine setup if the task requires a `topology` handler. */
function isSetupMessage({ src, dest, body }: EventOf<'send'>, contract: object): boolean {
  if (body.type === 'error' && 'topology' in contract) return false
  return src === harnessClientId || dest === harnessClientId || (isClient(src) && isClient(dest))
}

function describeDrop({ reason, by: partition, src, dest }: EventOf<'drop'>): string {
  switch (reason) {
    case 'loss':
      return 'lost'
    case 'partition':
      return `dropped by partition "${partition}"`
    case 'manual':
      return 'dropped by you'
    case 'crashed':
      return `${dest} is down`
    case 'sender-crashed':
      return `${src} crashed before it left`
    case 'filter':
      return `rejected by ${dest}'s filter`
    case 'unhandled':
      return `${dest} has no handler for it`
    case 'no-such-node':
      return `there is no ${dest}`
  }
}

/** The body's type and fields, without message IDs. A single field needs no name. */
export function summarizeBody(body: Body): string {
  const { type, ...fields } = withoutIds(body)
  const values = Object.entries(fields).map(
    ([name, value], _, { length }) => (length > 1 ? `${name}=` : '') + abbreviate(value as Json),
  )
  return [type, ...values].join(' ')
}

function abbreviate(value: Json): string {
  if (Array.isArray(value) && value.length > maxListedItems) return `[${value.length} items]`
  const text = formatJson(value)
  return text.length <= maxValueLength ? text : `${text.slice(0, maxValueLength - 3)}...`
}

const maxListedItems = 6
const maxValueLength = 100

export const listLogs = memoizeFold(() => foldEventsOfKind('log'))

/** "program.ts:12", or an empty string for a language without source lines. */
export function formatLogLocation({ location }: EventOf<'log'>): string {
  return location === undefined ? '' : sanitize(`${location.file}:${location.line}`).replaceAll('\n', ' ')
}
