import { groupBy, maxBy } from '../../../common/collections.ts'
import {
  formatNumber,
  formatOccurrences,
  formatTime,
  formatTimeClause,
  formatValue,
} from '../../../common/format.ts'
import { describeMessageLoop } from '../../../report/exit-context.ts'
import { fail, type Violation } from '../../../rules/checks/finding.ts'
import { type Step, step } from '../../../rules/checks/steps.ts'
import { isClient, withoutIds } from '../../../simulator/protocol/message.ts'
import {
  type Cutoff,
  createCutoffEnd,
  type EventOf,
  type TraceEvent,
} from '../../../simulator/trace/event.ts'
import type { Plan } from '../../../simulator/trace/plan.ts'
import type { Trace } from '../../../simulator/trace/trace.ts'
import { containsValue } from '../../../simulator/trace/trace-index.ts'

type Send = EventOf<'send'>

/** The number of events between storm checks. */
const checkInterval = 3000
/** The number of events in which repeats are counted. Simulating that many takes Go nodes about three seconds. */
const windowSize = 10 * checkInterval
/** Real nodes couldn't fill a window this fast. */
const minWindowMs = 200

/**
 * Finds where to truncate a run whose nodes trigger each other endlessly, scanning from event `from`. Real nodes would
 * slow down, but simulated handlers take no time, so the clock would never reach the end of the test.
 *
 * This isn't the core's `isStorm`: a slow loop may still pass a test, and a loop whose bodies all differ must stop too.
 */
export function findStormCutoff(events: TraceEvent[], from: number, plan: Plan): Cutoff | undefined {
  const first = (Math.floor(from / checkInterval) + 1) * checkInterval
  for (let length = first; length <= events.length; length += checkInterval) {
    const at = events[length - 1]?.at ?? 0
    const isDense = length % windowSize === 0 && at - (events[length - windowSize]?.at ?? 0) < minWindowMs
    if ((isDense && isRepetitive(events, length)) || endsInLongChain(events, length, plan))
      return { length, end: createCutoffEnd('repeats', length, at) }
  }
  return undefined
}

/** Whether the last 500 ms contain a causal chain of messages far longer than a backlog of requests could explain. */
function endsInLongChain(events: TraceEvent[], length: number, { operations }: Plan): boolean {
  const last = events.slice(length - checkInterval, length).findLast((event) => event.kind === 'send')
  if (last === undefined) return false
  let hops = 0
  for (let send: Send | undefined = last; send && send.at > last.at - 500; send = findTrigger(send, events))
    hops++
  return hops > 1000 + 10 * operations.filter(({ at }) => at <= last.at).length
}

/**
 * Whether over 90% of the window's messages are repeats: the same response to the same message, which was itself
 * triggered by a message. That excludes timer-driven retries and their acks.
 */
function isRepetitive(events: TraceEvent[], length: number): boolean {
  const sends = getRecentSends(length, events)
  const reactions = sends.flatMap((send) => {
    const cause = findTrigger(send, events)
    return cause && findTrigger(cause, events) ? getKey(send) + JSON.stringify(withoutIds(cause.body)) : []
  })
  return reactions.length - new Set(reactions).size > 0.9 * sends.length
}

/** Shows the message loop if the run has one, and otherwise the most frequent message. */
export function explainMessageStorm({ plan, events, end, messageLoop }: Trace): Violation {
  if (messageLoop?.length)
    return fail({ reason: 'message-loop', message: describeMessageLoop(messageLoop), at: end.at, steps: [] })
  const sends = getRecentSends(events.length, events)
  const time = formatTimeClause(end.at, `by ${formatTime(end.at)}`)
  const total = `The nodes had sent ${formatNumber((sends.at(-1)?.message ?? 0) + 1)} messages ${time}.`
  const loop = end.kind === 'capped' && end.cap === 'repeats' ? findLoop(sends, events) : []
  if (loop.length === 0)
    return fail({ reason: 'message-storm', message: total, at: end.at, steps: [describeMostFrequent(sends)] })
  return fail({
    reason: 'message-loop',
    message: `${total} The messages form a loop, each causing the next:`,
    at: loop[0]?.at,
    value: findLoopingValue(loop, plan),
    steps: loop.map((send) => step.event(send, `${describeSend(send)}.`)),
  })
}

/** A client's value that the loop forwards at every hop. A loop with a reply has another cause, whatever it carries. */
function findLoopingValue(loop: Send[], { operations }: Plan): number | undefined {
  return operations
    .map(({ body }) => body.message ?? body.element)
    .filter((value) => typeof value === 'number')
    .find((value) => loop.every(({ body }) => body.in_reply_to === undefined && containsValue(body, value)))
}

function describeMostFrequent(sends: Send[]): Step | undefined {
  const requests = sends.filter(({ body }) => body.in_reply_to === undefined)
  const copies = maxBy(groupBy(requests, getKey).values(), ({ length }) => length) ?? []
  const last = copies.at(-1)
  if (last === undefined) return undefined
  const times = formatOccurrences(copies.length)
  return step.event(last, `Among the last ${formatNumber(sends.length)}, ${describeSend(last)} ${times}.`)
}

/** Finds a causal chain that leads a node to send the same message type again. */
function findLoop(sends: Send[], events: TraceEvent[]): Send[] {
  for (const last of sends.toReversed()) {
    const path: Send[] = []
    for (let send: Send | undefined = last; send !== undefined; send = findTrigger(send, events)) {
      const loopStart = path.findIndex(({ src, body }) => src === send?.src && body.type === send.body.type)
      path.push(send)
      if (loopStart !== -1) return path.slice(loopStart).reverse()
    }
  }
  return []
}

function getRecentSends(length: number, events: TraceEvent[]): Send[] {
  return events.slice(Math.max(0, length - windowSize), length).filter((event) => event.kind === 'send')
}

/** The node-to-node message whose delivery triggered this one. */
function findTrigger({ cause }: Send, events: TraceEvent[]): Send | undefined {
  const delivery = events[cause ?? -1]
  if (delivery?.kind !== 'deliver' || isClient(delivery.src)) return undefined
  return events[delivery.cause ?? -1] as Send
}

const getKey = (send: Send) => JSON.stringify([send.src, send.dest, withoutIds(send.body)])

const describeSend = (send: Send) => `${send.src} sent ${formatValue(withoutIds(send.body))} to ${send.dest}`
