import {
  type Body,
  isClient,
  type Json,
  type Value,
  withoutIds,
} from '../../../simulator/protocol/message.ts'
import type { EventOf, TraceEvent } from '../../../simulator/trace/event.ts'
import type { Trace } from '../../../simulator/trace/trace.ts'
import { formatDuration } from '../text.ts'

/** A line of a space-time diagram: something that happened between two participants, or on one. */
export type DiagramEvent = {
  at: number
  /** Where the arrow starts; absent for what happens on one node. */
  from?: string
  /** Where it ends, or where it happens; absent for what happens to the whole network. */
  to?: string
  kind: 'arrival' | 'loss' | 'under way' | 'event' | 'network' | 'note'
  /** Of a message it is written when it is asked for: of many thousands a few are ever read. */
  text: string
  /** The number of the message that it is about. */
  message?: number
}

/**
 * A trace as the moments worth a line, in order: arrivals (with what the receiver learned by them), losses, crashes,
 * partitions. Sends stand at their arrival or loss, or at the end; the harness's own topology requests are left out,
 * unless a node answers with an error, or the program ends in them.
 */
export function buildDiagramEvents({ plan, events, end }: Trace): DiagramEvent[] {
  const sends = new Map<number, EventOf<'send'>>()
  const learned = learnedBy(events)
  const arrived = new Set<number>()
  const moments: DiagramEvent[] = []
  const ender = 'node' in end ? end.node : undefined
  const fatal = events.findLast((event) => event.kind === 'deliver' && event.dest === ender)
  // Of a store the observer tells "key = value", which is written out already.
  const isStore = plan.observe !== undefined && 'keys' in plan.observe
  const named = (value: Value) => (isStore ? `${value}` : show(value))
  for (const event of events) {
    if (event.kind === 'send') sends.set(event.message, event)
    if (event.kind === 'deliver' || event.kind === 'drop') arrived.add(event.message)
    const isOurs = event.kind === 'deliver' && isHarness(sends.get(event.message), plan.contract)
    if (isOurs && event !== fatal) continue
    const moment = momentOf(event, sends, learned, named)
    if (moment !== undefined) moments.push(moment)
  }
  for (const [message, { at, src, dest, body }] of sends) {
    if (arrived.has(message)) continue
    moments.push({
      at: end.at,
      from: src,
      to: dest,
      kind: 'under way',
      text: `${summarizeBody(body)}: sent at ${formatDuration(at)}, still on its way`,
      message,
    })
  }
  return moments
}

/** Puts first what is nearest to a moment in time. */
export function byDistanceTo(at: number): (one: DiagramEvent, two: DiagramEvent) => number {
  return (one, two) => Math.abs(one.at - at) - Math.abs(two.at - at)
}

function momentOf(
  event: TraceEvent,
  sends: Map<number, EventOf<'send'>>,
  learned: Map<number, Value[]>,
  named: (value: Value) => string,
): DiagramEvent | undefined {
  const { at } = event
  switch (event.kind) {
    case 'deliver': {
      const send = sends.get(event.message)
      if (send === undefined) return undefined
      return {
        ...{ at, from: event.src, to: event.dest, kind: 'arrival', message: event.message },
        get text() {
          const news = (learned.get(event.id) ?? []).map(named)
          const learns = news.length === 0 ? '' : `; ${event.dest} learns ${news.join(', ')}`
          return `${summarizeBody(send.body)}${learns}`
        },
      }
    }
    case 'drop': {
      const send = sends.get(event.message)
      if (send === undefined) return undefined
      return {
        ...{ at, from: event.src, to: event.dest, kind: 'loss', message: event.message },
        get text() {
          return `${summarizeBody(send.body)}: ${lossText(event)}`
        },
      }
    }
    case 'start':
      return event.again
        ? { at, to: event.node, kind: 'event', text: `${event.node} starts again, empty` }
        : undefined
    case 'crash':
      return { at, to: event.node, kind: 'event', text: `${event.node} crashes` }
    case 'pause':
      return { at, to: event.node, kind: 'event', text: `${event.node} is paused` }
    case 'resume':
      return { at, to: event.node, kind: 'event', text: `${event.node} goes on` }
    case 'clock':
      return { at, to: event.node, kind: 'event', text: `${event.node}'s clock steps by ${event.stepMs} ms` }
    case 'cut':
      return { at, kind: 'network', text: `partition "${event.name}" begins` }
    case 'heal':
      return { at, kind: 'network', text: `partition "${event.name}" heals` }
    case 'forget':
      return {
        at,
        to: event.node,
        kind: 'event',
        text: `${event.node} no longer shows ${named(event.value)}`,
      }
    case 'give-up':
      return { at, to: event.src, kind: 'event', text: `${event.src} gives up waiting for ${event.dest}` }
    case 'log':
      return { at, to: event.node, kind: 'note', text: `${event.node} logs: ${event.text}` }
    case 'unreadable':
      return { at, to: event.node, kind: 'event', text: event.problem }
    case 'send':
    case 'timer':
    case 'learn':
    case 'repeat':
      return undefined
  }
}

/** What each delivery taught its receiver, by the delivery's id. */
function learnedBy(events: TraceEvent[]): Map<number, Value[]> {
  const learned = new Map<number, Value[]>()
  for (const event of events) {
    if (event.kind !== 'learn' || event.cause === undefined) continue
    learned.set(event.cause, [...(learned.get(event.cause) ?? []), event.value])
  }
  return learned
}

/** A task that has no topology answers that request with an error, and is right to. */
function isHarness(send: EventOf<'send'> | undefined, contract: object): boolean {
  if (send === undefined) return false
  const { src, dest, body } = send
  if (body.type === 'error' && 'topology' in contract) return false
  return src === 'c0' || dest === 'c0' || (isClient(src) && isClient(dest))
}

function lossText({ reason, by, src, dest }: EventOf<'drop'>): string {
  switch (reason) {
    case 'loss':
      return 'lost'
    case 'cut':
      return `dropped by partition "${by}"`
    case 'crashed':
      return `${dest} is down`
    case 'sender-crashed':
      return `${src} crashed before it left`
    case 'filter':
      return `refused by ${dest}'s filter`
    case 'unhandled':
      return `${dest} has no handler for it`
    case 'no-such-node':
      return `there is no ${dest}`
  }
}

/** A body in a few words: its type and its fields, without the ids. */
export function summarizeBody(body: Body): string {
  const { type, ...fields } = withoutIds(body)
  const shown = Object.values(fields).map((field) => show(field as Json))
  return [type, ...shown].join(' ')
}

function show(value: Json): string {
  if (Array.isArray(value) && value.length > mostListed) return `[${value.length} items]`
  const text = JSON.stringify(value)
  return text.length <= 30 ? text : `${text.slice(0, 27)}...`
}

/** A longer list is told by its length. */
const mostListed = 6
