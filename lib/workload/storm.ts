import { number, often, show, time } from '../check/words.ts'
import { isClient } from '../protocol/message.ts'
import type { EventOf, RunEnd, TraceEvent } from '../trace/event.ts'
import type { Trace } from '../trace/trace.ts'
import type { Reason } from './workload-result.ts'

type Send = EventOf<'send'>

/** A run is looked at in windows of so many events. Go nodes take about three seconds to fill one. */
const windowSize = 30_000
/** A window that is filled this fast holds more messages than real nodes could send. */
const standstillMs = 200

/**
 * Where to cut off a run whose nodes keep setting each other off, judging the windows that end after `from`. Real nodes
 * would slow down, but simulated ones take no time, so the clock would never reach the end of the test.
 */
export function stormCut(events: TraceEvent[], from: number): { length: number; end: RunEnd } | undefined {
  const first = (Math.floor(from / windowSize) + 1) * windowSize
  for (let length = first; length <= events.length; length += windowSize) {
    const at = events[length - 1]?.at ?? 0
    if (at - (events[length - windowSize]?.at ?? 0) < standstillMs && isRepetitive(events, length))
      return {
        length,
        end: { kind: 'capped', cap: 'repeats', limit: windowSize, at, node: '', while: '', stack: '' },
      }
  }
  return undefined
}

/**
 * Whether nine in ten messages of the window before `length` are repeats: the same reaction to the same message, which was
 * itself a reaction. So retries and their acknowledgements don't count, however many come at once.
 */
function isRepetitive(events: TraceEvent[], length: number): boolean {
  const sends = sendsBefore(length, events)
  const reactions = sends.flatMap((send) => {
    const cause = causeOf(send, events)
    return cause && causeOf(cause, events) ? keyOf(send) + JSON.stringify(contentOf(cause)) : []
  })
  return reactions.length - new Set(reactions).size > 0.9 * sends.length
}

/** What the nodes were sending at the end of a run that they swamped, and the loop behind it if `stormCut` found one. */
export function stormReason({ events, end }: Trace): Reason | undefined {
  const sends = sendsBefore(events.length, events)
  const requests = sends.filter(({ body }) => body.in_reply_to === undefined)
  const counts = new Map<string, { send: Send; times: number }>()
  for (const send of requests.length > 0 ? requests : sends)
    counts.set(keyOf(send), { send, times: (counts.get(keyOf(send))?.times ?? 0) + 1 })
  const [most] = [...counts.values()].sort((a, b) => b.times - a.times)
  if (most === undefined) return undefined
  const { send, times } = most
  const total = `The nodes had sent ${number(sends.at(-1)?.message ?? 0)} messages by ${time(end.at)}.`
  const repeated = `Among the last ${number(sends.length)}, ${send.src} sent ${send.dest} ${show(contentOf(send))} ${often(times)}.`
  const loop = end.kind === 'capped' && end.cap === 'repeats' ? loopAmong(sends, events) : []
  return {
    message: [total, ...(times > 1 ? [repeated] : []), ...(loop.length > 0 ? [inCircles] : [])].join(' '),
    chain: loop.map(
      (step, index) =>
        `${step.src} ${index === 0 ? 'sent' : 'got it and sent'} ${step.dest} ${show(contentOf(step))}.`,
    ),
    at: (loop[0] ?? send).at,
  }
}

/** A chain of reactions that made a node send the same thing again. */
function loopAmong(sends: Send[], events: TraceEvent[]): Send[] {
  const said = (send: Send) => send.src + JSON.stringify(contentOf(send))
  for (const last of sends.slice(-1000)) {
    const steps: Send[] = []
    const places = new Map<string, number>()
    for (let send: Send | undefined = last; send && steps.length < 100; send = causeOf(send, events)) {
      steps.push(send)
      if (places.has(said(send))) return steps.slice(places.get(said(send))).reverse()
      places.set(said(send), steps.length - 1)
    }
  }
  return []
}

function sendsBefore(length: number, events: TraceEvent[]): Send[] {
  return events.slice(Math.max(0, length - windowSize), length).filter((event) => event.kind === 'send')
}

/** The message that this one was sent in reaction to, unless that came from a client. */
function causeOf({ cause }: Send, events: TraceEvent[]): Send | undefined {
  const delivery = events[cause ?? -1]
  if (delivery?.kind !== 'deliver' || isClient(delivery.src)) return undefined
  return events[delivery.cause ?? -1] as Send
}

function contentOf({ body: { msg_id: _id, in_reply_to: _request, ...content } }: Send) {
  return content
}

const keyOf = (send: Send) => JSON.stringify([send.src, send.dest, contentOf(send)])

const inCircles = 'The messages go round in a loop:'
