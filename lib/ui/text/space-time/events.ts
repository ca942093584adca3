import { formatJson } from '../../../grading/checks/format.ts'
import {
  type Body,
  harnessClientId,
  isClient,
  type Json,
  type Value,
  withoutIds,
} from '../../../simulator/protocol/message.ts'
import type { EventOf, TraceEvent } from '../../../simulator/trace/event.ts'
import type { Trace } from '../../../simulator/trace/trace.ts'
import { formatDuration } from '../text.ts'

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
}

/**
 * Selects the trace events to draw. A message appears when it's delivered or dropped, or at the end if it's still
 * in flight. The harness's setup messages are hidden unless they cause an error reply or end the run.
 */
export function buildDiagramEvents({ plan, events, end }: Trace): DiagramEvent[] {
  const sends = new Map<number, EventOf<'send'>>()
  const learned = groupLearnedByCause(events)
  const completed = new Set<number>()
  const rows: DiagramEvent[] = []
  const failedNode = 'node' in end ? end.node : undefined
  const fatalDelivery = events.findLast((event) => event.kind === 'deliver' && event.dest === failedNode)
  // A store entry's ID is already a readable label.
  const isStore = plan.observe !== undefined && 'keys' in plan.observe
  const formatLabel = (value: Value) => (isStore ? `${value}` : abbreviate(value))
  for (const event of events) {
    if (event.kind === 'send') sends.set(event.message, event)
    if (event.kind === 'deliver' || event.kind === 'drop') completed.add(event.message)
    const isSetup = event.kind === 'deliver' && isSetupMessage(sends.get(event.message), plan.contract)
    if (isSetup && event !== fatalDelivery) continue
    const row = toDiagramEvent(event, sends, learned, formatLabel)
    if (row !== undefined) rows.push(row)
  }
  for (const [message, { at, src, dest, body }] of sends) {
    if (completed.has(message)) continue
    rows.push({
      at: end.at,
      from: src,
      to: dest,
      kind: 'in-flight',
      text: `${summarizeBody(body)}: sent at ${formatDuration(at)}, still in flight`,
      message,
    })
  }
  return rows
}

function toDiagramEvent(
  event: TraceEvent,
  sends: Map<number, EventOf<'send'>>,
  learned: Map<number, Value[]>,
  formatLabel: (value: Value) => string,
): DiagramEvent | undefined {
  const { at } = event
  const local = (to: string, text: string): DiagramEvent => ({ at, to, kind: 'event', text })
  switch (event.kind) {
    case 'deliver':
    case 'drop': {
      const send = sends.get(event.message)
      if (send === undefined) return undefined
      return {
        at,
        from: event.src,
        to: event.dest,
        kind: event.kind === 'drop' ? 'loss' : 'arrival',
        message: event.message,
        get text() {
          const summary = summarizeBody(send.body)
          if (event.kind === 'drop') return `${summary}: ${describeDrop(event)}`
          const labels = (learned.get(event.id) ?? []).map(formatLabel)
          return labels.length === 0 ? summary : `${summary}; ${event.dest} learns ${labels.join(', ')}`
        },
      }
    }
    case 'start':
      return event.again ? local(event.node, `${event.node} restarts with no state`) : undefined
    case 'crash':
      return local(event.node, `${event.node} crashes`)
    case 'pause':
      return local(event.node, `${event.node} is paused`)
    case 'resume':
      return local(event.node, `${event.node} resumes`)
    case 'clock':
      return local(event.node, `${event.node}'s clock steps by ${event.stepMs} ms`)
    case 'cut':
      return { at, kind: 'network', text: `partition "${event.name}" begins` }
    case 'heal':
      return { at, kind: 'network', text: `partition "${event.name}" heals` }
    case 'forget':
      return { ...local(event.node, `${event.node} no longer has ${formatLabel(event.value)}`), about: event }
    case 'give-up':
      return { ...local(event.src, `${event.src} times out waiting for ${event.dest}`), about: event }
    case 'log':
      return { at, to: event.node, kind: 'note', text: `${event.node} logs: ${event.text}` }
    case 'unreadable':
      return local(event.node, event.problem)
    case 'send':
    case 'timer':
    case 'learn':
    case 'repeat':
      return undefined
  }
}

/** Maps an event ID to the values learned as a result of that event. */
function groupLearnedByCause(events: TraceEvent[]): Map<number, Value[]> {
  const learned = new Map<number, Value[]>()
  for (const event of events) {
    if (event.kind !== 'learn' || event.cause === undefined) continue
    learned.set(event.cause, [...(learned.get(event.cause) ?? []), event.value])
  }
  return learned
}

/** Error replies don't count as routine setup if the task requires a `topology` handler. */
function isSetupMessage(send: EventOf<'send'> | undefined, contract: object): boolean {
  if (send === undefined) return false
  const { src, dest, body } = send
  if (body.type === 'error' && 'topology' in contract) return false
  return src === harnessClientId || dest === harnessClientId || (isClient(src) && isClient(dest))
}

function describeDrop({ reason, by: partition, src, dest }: EventOf<'drop'>): string {
  switch (reason) {
    case 'loss':
      return 'lost'
    case 'cut':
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
