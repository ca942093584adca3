import { isDeepStrictEqual } from 'node:util'
import { countPrefix } from '../../../common/collections.ts'
import { formatObserved } from '../../../common/format.ts'
import { isClient, isHeader, type Json, type Value } from '../../../simulator/protocol/message.ts'
import type { EventOf } from '../../../simulator/trace/event.ts'
import type { Operation } from '../../../simulator/trace/trace-index.ts'
import { type Finding, fail, holds } from '../finding.ts'
import { memoizePerRun } from '../memoize-per-run.ts'
import type { Run } from '../run.ts'
import { step } from '../steps.ts'

/** Whether a chain of messages leads from a request's arrival to `node`, no later than event `eventId`. */
type HappensBefore = (arrival: EventOf<'deliver'>, node: string, eventId: number) => boolean

/** A vector clock with one entry per node incarnation: the event ID of its latest known client request. */
type Clock = number[]

/** Returns `own` itself if `incoming` has no news, which is true of most messages. */
function mergeClocks(own: Clock, incoming: Clock): Clock {
  let merged = own
  for (let entry = 0; entry < own.length; entry++) {
    const id = incoming[entry] as number
    if (id <= (own[entry] as number)) continue
    if (merged === own) merged = own.slice()
    merged[entry] = id
  }
  return merged
}

/** The happens-before relation (Lamport, 1978). It bounds what a node can know, whatever its messages contain. */
export const getHappensBefore = memoizePerRun(({ trace }: Run): HappensBefore => {
  /** Each node's or service's successive clocks. They're copied on write, so messages can share them. */
  const histories = new Map<string, { since: number; clock: Clock }[]>()
  const crashes = trace.events.filter(({ kind }) => kind === 'crash')
  const zero: Clock = Array.from({ length: trace.plan.nodes.length + crashes.length }, () => 0)
  const getClock = (node: string) => histories.get(node)?.at(-1)?.clock ?? zero
  const setClock = (node: string, since: number, clock: Clock) =>
    histories.getOrInsert(node, []).push({ since, clock })
  const incarnations = new Map(trace.plan.nodes.map((node, incarnation) => [node, incarnation]))
  let incarnationCount = incarnations.size
  const clocksByMessage: Clock[] = []
  const incarnationsByArrival = new Map<number, number>()
  for (const event of trace.events) {
    if (event.kind === 'send') clocksByMessage[event.message] = getClock(event.src)
    else if (event.kind === 'crash') {
      incarnations.set(event.node, incarnationCount++)
      setClock(event.node, event.id, zero)
    } else if (event.kind === 'deliver' && !isClient(event.dest)) {
      const clock = getClock(event.dest)
      let incoming = clocksByMessage[event.message] ?? zero
      if (isClient(event.src)) {
        const incarnation = incarnations.get(event.dest) ?? 0
        incarnationsByArrival.set(event.id, incarnation)
        incoming = zero.slice()
        incoming[incarnation] = event.id
      }
      const merged = mergeClocks(clock, incoming)
      if (merged !== clock) setClock(event.dest, event.id, merged)
    }
  }
  return (arrival, node, eventId) => {
    const history = histories.get(node) ?? []
    const clock = history[countPrefix(history, ({ since }) => since <= eventId) - 1]?.clock
    return (clock?.[incarnationsByArrival.get(arrival.id) ?? -1] ?? -1) >= arrival.id
  }
})

/**
 * Information travels only in messages: one of a value's writes must happen before a node stores it. `writes` is grouped
 * by value. Ignores values that no client wrote, and values that vanish early, which are ordinary bugs that other
 * checks explain.
 */
export function checkCausalPaths(run: Run, writes: Map<Value, Operation[]>): Finding {
  const { events } = run.trace
  const happensBefore = getHappensBefore(run)
  for (const event of events) {
    if (event.kind !== 'learn') continue
    const { node, value, observedAt } = event
    const requests = writes.get(value) ?? []
    const hasPathBy = (eventId: number) =>
      requests.some(({ sent }) => sent.deliveries.some((arrival) => happensBefore(arrival, node, eventId)))
    if (requests.length === 0 || hasPathBy(event.id)) continue
    if (observedAt !== undefined && hasPathBy(countPrefix(events, ({ at }) => at <= observedAt) - 1)) continue
    const request = requests.findLast(({ sent }) => sent.event.id < event.id) ?? (requests[0] as Operation)
    const crash = events
      .slice(request.sent.event.id, event.id)
      .findLast((other): other is EventOf<'crash'> => other.kind === 'crash' && other.node === node)
    const label = formatObserved(event)
    const source = findOtherSource(run, event)
    const isWritten = requests.some(({ sent }) => sent.event.id < event.id)
    // Shared memory can't explain a value that no client has written yet.
    if (source || !isWritten) return failPrematureValue(run, event, source, request)
    const sinceRestart = crash ? ' since its restart' : ''
    const gap = `No chain of messages had carried the write to ${node}${sinceRestart}.`
    return fail({
      reason: 'no-causal-path',
      message:
        `${node} stored ${label} before any message could have told it about the write. ` +
        'Nodes may share information only by sending messages.',
      at: event.at,
      value,
      steps: [
        step.requested(request, value),
        crash && step.fault(crash),
        step.note(event.at, gap, { node, value }),
        step.cause(step.stateChanged(event)),
      ],
    })
  }
  return holds
}

/** The last message or request that could have brought a value without being its write, as a tombstone does. */
function findOtherSource(run: Run, { id, node, value, record }: EventOf<'learn'>) {
  const happensBefore = getHappensBefore(run)
  const crashId = run.events('crash').findLast((crash) => crash.node === node && crash.id < id)?.id ?? -1
  return run.events('deliver').findLast((delivery) => {
    const isDirect = delivery.dest === node && crashId < delivery.id && delivery.id < id
    if (!isDirect && !happensBefore(delivery, node, id)) return false
    return Object.entries(run.messageOf(delivery).event.body).some(
      ([field, content]) => !isHeader(field) && mentions(content, record ? record.value : value),
    )
  })
}

/** Takes 1 for "1", as a buggy program may. */
function mentions(content: Json | undefined, value: Json | undefined): boolean {
  if (isDeepStrictEqual(content, value)) return true
  if (typeof content === 'object') return Object.values(content ?? {}).some((part) => mentions(part, value))
  return typeof value !== 'object' && String(content) === String(value)
}

function failPrematureValue(
  run: Run,
  event: EventOf<'learn'>,
  source: EventOf<'deliver'> | undefined,
  write: Operation,
): Finding {
  const { node, value, at } = event
  const laterArrival = write.sent.deliveries.find(({ id }) => id > event.id)
  const label = formatObserved(event)
  return fail({
    reason: 'premature-value',
    message: `${node} returned ${label} before any request to store it had reached ${node}, directly or through other nodes.`,
    at,
    value,
    steps: [
      source && step.delivered(source, run.messageOf(source).event.body, value),
      step.cause(step.event(event, `${label} appeared in ${node}'s reads.`, value)),
      laterArrival && step.delivered(laterArrival, write.request, value),
    ],
  })
}
