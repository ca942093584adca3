import { groupBy } from '../../../common/collections.ts'
import { formatNumber, formatValue } from '../../../common/format.ts'
import { fail, type Violation } from '../../../rules/checks/finding.ts'
import { step } from '../../../rules/checks/steps.ts'
import { withoutIds } from '../../../simulator/protocol/message.ts'
import type { Cutoff, EventOf, TraceEvent } from '../../../simulator/trace/event.ts'
import type { Trace } from '../../../simulator/trace/trace.ts'

type Send = EventOf<'send'>

/** The number of events that are checked at a time. */
const windowSize = 10_000
/** No program has a reason to send the same message this often in one step. */
const minCopies = 200
/** A loop whose messages all differ is stopped once a single step has lasted this many events. */
const maxStepEvents = 6 * windowSize

/** Finds where to truncate a run in which a node sends in a loop without ever waiting, scanning from event `from`. */
export function findSendLoopCutoff(events: TraceEvent[], from: number): Cutoff | undefined {
  const first = (Math.floor(from / windowSize) + 1) * windowSize
  for (let length = first; length <= events.length; length += windowSize) {
    const [send] = findLoopedSends(events, length)
    if (send === undefined) continue
    const site = { at: events[length - 1]?.at ?? 0, node: send.src, while: '', stack: '' }
    return { length, end: { kind: 'capped', cap: 'send-loop', limit: length, ...site } }
  }
  return undefined
}

export function explainSendLoop({ events }: Trace): Violation {
  const sends = findLoopedSends(events, events.length)
  const { src, at } = sends[0] as Send
  return fail({
    reason: 'send-loop',
    message:
      `${src} sent at least ${formatNumber(sends.length)} messages without waiting for a reply or a timer. ` +
      "Look for a retry loop that doesn't sleep, or that reuses an expired timeout or context. " +
      "The loop's messages include:",
    at,
    steps: sends
      .slice(0, 3)
      .map((send) => step.event(send, `${send.src} sent ${formatValue(send.body)} to ${send.dest}.`)),
  })
}

/** The loop's messages in the window that ends at `length`, or an empty array if there is no loop. */
function findLoopedSends(events: TraceEvent[], length: number): Send[] {
  const sends = events.slice(length - windowSize, length).filter((event) => event.kind === 'send')
  // In real time, each chunk of a process's output is a step, so one loop spans many steps.
  const bursts = [...groupBy(sends, ({ cause }) => cause).values()].filter(
    (burst) => burst.length >= minCopies && burst[0]?.cause !== undefined,
  )
  const endless = bursts.find(([send]) => isEndlessStep(send as Send, events, length))
  if (endless !== undefined) return endless
  const copies = bursts
    .flatMap((burst) => [
      ...groupBy(burst, ({ dest, body }) => dest + JSON.stringify(withoutIds(body))).values(),
    ])
    .filter((group) => group.length >= minCopies)
    .flat()
  return copies.length >= windowSize / 5 ? copies.filter(({ src }) => src === copies[0]?.src) : []
}

function isEndlessStep({ cause }: Send, events: TraceEvent[], length: number): boolean {
  const start = length - maxStepEvents
  return events.slice(Math.max(0, start), Math.max(0, start + 10)).some((event) => event.cause === cause)
}
