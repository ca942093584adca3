import { groupBy, maxBy, pairwise, quantile } from '../../../common/collections.ts'
import { formatDuration, formatType, pluralize } from '../../../common/format.ts'
import type { Value } from '../../../simulator/protocol/message.ts'
import type { EventOf, TraceEvent } from '../../../simulator/trace/event.ts'
import type { Run } from '../run.ts'
import { type Step, step } from '../steps.ts'

/** The rounds in which a node's timer sends one type of message. `send` is one that moved the value along. */
export type Pace = {
  value: Value
  send: EventOf<'send'>
  /** The median time between rounds. Undefined if the run had only one. */
  intervalMs: number | undefined
  isExact: boolean
  fanouts: number[]
}

/** How a value reached a node: where it was first stored, and then each hop. */
export function findRoute(run: Run, value: Value, node: string): EventOf<'learn'>[] {
  const learned = run.replicas.learned(value)
  const route: EventOf<'learn'>[] = []
  let arrival = learned.get(node)
  while (arrival && !route.includes(arrival)) {
    route.unshift(arrival)
    arrival = learned.get(run.triggerOf(arrival).from ?? '')
  }
  return route
}

/** The timer that a value waited for longest on its way to a node. Undefined if there was none, or if it fired irregularly. */
export function findPace(run: Run, value: Value, node: string): Pace | undefined {
  const hops = pairwise(findRoute(run, value, node)).flatMap(([previous, arrival]) => {
    const send = findTimerSend(run, arrival)
    return send ? { send, waitMs: send.at - previous.at } : []
  })
  const type = maxBy(hops, ({ waitMs }) => waitMs)?.send.body.type
  // Every node runs the same timer. Take the earliest hop, because only the start of a long run has its code recorded.
  const paces = hops.flatMap(({ send }) => (send.body.type === type && measurePace(run, value, send)) || [])
  return paces.find(({ intervalMs }) => intervalMs !== undefined) ?? paces[0]
}

/** The message with which a timer started the exchange that led to an event. It may be a pull or a digest. */
function findTimerSend(run: Run, effect: TraceEvent): EventOf<'send'> | undefined {
  for (let trigger = run.triggerOf(effect); trigger.kind === 'node'; trigger = run.triggerOf(trigger.message))
    if (isSentByTimer(run, trigger.message.event)) return trigger.message.event
  return undefined
}

const isSentByTimer = ({ trace }: Run, { cause = -1 }: EventOf<'send'>) =>
  trace.events[cause]?.kind === 'timer'

function measurePace(run: Run, value: Value, send: EventOf<'send'>): Pace | undefined {
  const sends = run
    .messages({ from: send.src, type: send.body.type })
    .map(({ event }) => event)
    .filter((event) => isSentByTimer(run, event))
  // By time rather than by cause, because a node may have a timer for each peer.
  const rounds = groupBy(sends, ({ at }) => at)
  const gaps = pairwise([...rounds.keys()]).map(([a, b]) => b - a)
  const intervalMs = quantile(gaps, 0.5)
  const errors = gaps.map((gap) => Math.abs(gap / (intervalMs ?? gap) - 1))
  // Allows jitter and a few skipped rounds, but not a backoff.
  if (errors.filter((error) => error > 0.3).length > gaps.length / 4) return undefined
  return {
    value,
    send,
    intervalMs,
    isExact: errors.every((error) => error < 0.01),
    fanouts: [...new Set([...rounds.values()].map((round) => new Set(round.map(({ dest }) => dest)).size))],
  }
}

/** The step to blame for a value that was only late. */
export function describePace({ value, send, intervalMs, isExact, fanouts }: Pace): Step {
  const type = formatType(send.body.type)
  const peers = `${fanouts.length > 1 ? 'at most ' : ''}${pluralize(Math.max(...fanouts), 'peer')}`
  const rate =
    intervalMs === undefined
      ? 'only once in the run'
      : `${isExact ? '' : 'about '}every ${formatDuration(intervalMs)}`
  return step.cause(step.event(send, `${send.src}'s timer sent ${type} ${rate}, to ${peers}.`, value))
}
