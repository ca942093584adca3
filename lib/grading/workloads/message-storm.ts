import { isClient } from '../../simulator/protocol/message.ts'
import type { EventOf, RunEnd, TraceEvent } from '../../simulator/trace/event.ts'
import type { Plan } from '../../simulator/trace/plan.ts'
import type { Trace } from '../../simulator/trace/trace.ts'
import { formatNumber, formatOccurrences, formatTime, formatValue } from '../checks/format.ts'
import type { TestFailureReason } from './workload-result.ts'

type Send = EventOf<'send'>

/** A run is checked after every so many events. */
const checkEvery = 3000
/** Repeats are counted in windows of so many events. Go nodes take about three seconds to fill one. */
const windowSize = 10 * checkEvery
/** Real nodes couldn't fill a window this fast. */
const standstillMs = 200

/**
 * Where to cut off a run whose nodes keep setting each other off; the events before `from` have been checked. Real nodes
 * would slow down, but simulated ones take no time, so the clock would never reach the end of the test.
 */
export function findStormCutoff(
  events: TraceEvent[],
  from: number,
  plan: Plan,
): { length: number; end: RunEnd } | undefined {
  const first = (Math.floor(from / checkEvery) + 1) * checkEvery
  for (let length = first; length <= events.length; length += checkEvery) {
    const at = events[length - 1]?.at ?? 0
    const isDense = length % windowSize === 0 && at - (events[length - windowSize]?.at ?? 0) < standstillMs
    if ((isDense && isRepetitive(events, length)) || endsInLongChain(events, length, plan))
      return {
        length,
        end: { kind: 'capped', cap: 'repeats', limit: length, at, node: '', while: '', stack: '' },
      }
  }
  return undefined
}

/** Whether half a second holds a chain of reactions that is far longer than working off a queue of all requests would make it. */
function endsInLongChain(events: TraceEvent[], length: number, { operations }: Plan): boolean {
  const last = events.slice(length - checkEvery, length).findLast((event) => event.kind === 'send')
  if (last === undefined) return false
  let hops = 0
  for (let send: Send | undefined = last; send && send.at > last.at - 500; send = causeOf(send, events))
    hops++
  return hops > 1000 + 10 * operations.filter(({ at }) => at <= last.at).length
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

/** What the nodes were sending at the end of a run that they swamped: the loop if `findStormCutoff` ended it, or the commonest message. */
export function explainMessageStorm({ events, end }: Trace): TestFailureReason {
  const sends = sendsBefore(events.length, events)
  const total = `The nodes had sent ${formatNumber((sends.at(-1)?.message ?? 0) + 1)} messages by ${formatTime(end.at)}.`
  const loop = end.kind === 'capped' && end.cap === 'repeats' ? loopAmong(sends, events) : []
  return {
    message:
      total +
      (loop.length > 0 ? ' They go round in a loop, each message causing the next:' : commonest(sends)),
    chain: loop.map((send) => `${told(send)}.`),
    at: loop[0]?.at ?? end.at,
  }
}

function commonest(sends: Send[]): string {
  const counts = new Map<string, { send: Send; times: number }>()
  for (const send of sends.filter(({ body }) => body.in_reply_to === undefined))
    counts.set(keyOf(send), { send, times: (counts.get(keyOf(send))?.times ?? 0) + 1 })
  const [most] = [...counts.values()].sort((a, b) => b.times - a.times)
  if (most === undefined || most.times < 10) return ''
  return ` Among the last ${formatNumber(sends.length)}, ${told(most.send)} ${formatOccurrences(most.times)}.`
}

/** A chain of reactions that made a node send the same type of message again. */
function loopAmong(sends: Send[], events: TraceEvent[]): Send[] {
  for (const last of sends.toReversed()) {
    const steps: Send[] = []
    for (let send: Send | undefined = last; send !== undefined; send = causeOf(send, events)) {
      const again = steps.findIndex(({ src, body }) => src === send?.src && body.type === send.body.type)
      steps.push(send)
      if (again !== -1) return steps.slice(again).reverse()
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

const told = (send: Send) => `${send.src} sent ${formatValue(contentOf(send))} to ${send.dest}`
