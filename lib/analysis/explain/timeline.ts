import { countPrefix } from '../../common/collections.ts'
import type { ExplainedEvent } from '../../report/explanation.ts'
import type { Run } from '../../rules/checks/run.ts'
import { getSubject } from '../../rules/checks/steps.ts'
import type { RecordedCall } from '../../runtime/program/code-recording.ts'
import { describeMissingHandler } from '../../simulator/node/node-error.ts'
import { harnessClientId, isClient, isStartupTopology } from '../../simulator/protocol/message.ts'
import { type TraceEvent, timerLabel } from '../../simulator/trace/event.ts'
import type { CallIndex } from './calls.ts'
import { describeTraceEvent, describeUncitedCall, isFault, listReplicaChanges } from './events.ts'

/** A message, a fault or a timer. A heavy run has 100,000 of these, so they're described only when they're drawn. */
export type TimelineEntry = {
  at: number
  node: string | undefined
  event?: TraceEvent | undefined
  call?: RecordedCall | undefined
}

/**
 * Everything that happened in a run, in order. A message appears when it arrives, or else when it was sent. With `calls`,
 * each entry has its code, and timers appear too, except those that do nothing for the second time in a row. Without `calls`,
 * a timer appears only if it changed what a read returns.
 */
export function listTimeline(run: Run, calls?: CallIndex): TimelineEntry[] {
  const causes = new Set(calls ? [] : run.events('learn', 'forget').map(({ cause }) => cause))
  const entries = run.trace.events
    .filter((event) =>
      event.kind === 'timer' ? causes.has(event.id) : isListed(event, run) && !isIgnoredTopology(event, run),
    )
    .map((event) => toEntry(event, calls))
  const lastLines = new Map<string, string>()
  const timers = (calls?.recording.calls ?? []).filter(
    ({ node, activity, lines, changes, sends, caught }) => {
      const key =
        activity === timerLabel && changes.length + sends.length + caught.length === 0
          ? lines.map(({ line }) => line).join()
          : undefined
      const isRepeat = key !== undefined && lastLines.get(node) === key
      lastLines.set(node, key ?? 'active')
      return activity === timerLabel && lines.length > 0 && !isRepeat
    },
  )
  const getId = ({ event, call }: TimelineEntry) => event?.id ?? call?.eventId ?? Number.MAX_SAFE_INTEGER
  return [...entries, ...timers.map((call) => ({ at: call.at, node: call.node, call }))].sort(
    (a, b) => a.at - b.at || getId(a) - getId(b),
  )
}

export function describeEntry(
  { at, node, event, call }: TimelineEntry,
  run: Run,
  calls?: CallIndex,
): ExplainedEvent {
  if (event?.kind === 'timer') {
    const changes = listReplicaChanges(event, run)
    return { at, node, eventId: event.id, kind: 'timer', text: `${node}'s timer fires.`, changes }
  }
  let described = event && describeTraceEvent(event, run)
  if (call && calls) described ??= describeUncitedCall(call, calls)
  if (described === undefined)
    throw new Error(`The timeline's entry at ${at} ms on ${node} has neither an event nor a call.`)
  return event?.kind === 'deliver' && described.arrow
    ? { ...described, changes: listReplicaChanges(event, run) }
    : described
}

/**
 * The index of the entry for an event or a call, or else of the node's last entry before it. A send has no entry if the
 * message arrived, so it leads to the code that sent it or, without code, to its arrival.
 */
export function findEntry(
  entries: TimelineEntry[],
  { at, node, eventId }: { at: number; node?: string | undefined; eventId?: number | undefined },
  run: Run,
): number {
  const exact =
    eventId === undefined
      ? -1
      : entries.findIndex(({ event, call }) => (event?.id ?? call?.eventId) === eventId)
  if (exact !== -1) return exact
  const wanted = run.trace.events[eventId ?? -1]
  if (wanted && 'message' in wanted) {
    const sender = entries.findIndex(({ call }) => call?.sends.some((send) => send.eventId === eventId))
    if (sender !== -1) return sender
    const message = entries.findIndex(
      ({ event }) => event && 'message' in event && event.message === wanted.message,
    )
    if (message !== -1) return message
  }
  const end = countPrefix(entries, (entry) => entry.at <= at)
  const own = entries.slice(0, end).findLastIndex((entry) => node !== undefined && entry.node === node)
  return Math.max(0, own === -1 ? end - 1 : own)
}

/** Where a timeline has the message that an explanation draws as an arrow. Undefined if it never arrived. */
export function findArrival(event: ExplainedEvent | undefined, run: Run) {
  const sent = event?.arrow && run.trace.events[event.eventId ?? -1]
  const delivery = sent?.kind === 'send' ? run.index.sent[sent.message]?.deliveries[0] : undefined
  return delivery && { at: delivery.at, node: delivery.dest, eventId: delivery.id }
}

/** The last `count` entries up to a time, without the harness's polls. It reads only the end of a long run. */
export function listRecentEntries(run: Run, at: number, count: number): TimelineEntry[] {
  const { events } = run.trace
  const entries: TimelineEntry[] = []
  for (let id = countPrefix(events, (event) => event.at <= at) - 1; id >= 0 && entries.length < count; id--) {
    const event = events[id] as TraceEvent
    const isPoll = 'src' in event && [event.src, event.dest].includes(harnessClientId)
    // A late reply is listed as its delivery.
    if (isPoll || (event.kind === 'drop' && event.reason === 'timed-out')) continue
    // Whether a message in flight will arrive isn't known yet, so a loss appears when it happens.
    const isSendToNode = event.kind === 'send' && !isClient(event.dest)
    if (event.kind === 'drop' || (!isSendToNode && isListed(event, run))) entries.push(toEntry(event))
  }
  return entries.reverse()
}

function isListed(event: TraceEvent, { index }: Run): boolean {
  if (event.kind === 'send') return isClient(event.dest) || index.sent[event.message]?.deliveries.length === 0
  return event.kind === 'deliver' ? !isClient(event.dest) : event.kind === 'timeout' || isFault(event)
}

/** If a task doesn't ask for a `topology` handler, the request and the runtime's error reply are only noise. */
function isIgnoredTopology(event: TraceEvent, run: Run): boolean {
  if (run.plan.contract?.topology) return false
  if (event.kind !== 'send' && event.kind !== 'deliver') return false
  const request = event.kind === 'send' ? run.triggerOf(event).message : run.messageOf(event)
  if (request === undefined || !isStartupTopology(request.event)) return false
  return request.reply?.event.body.text === describeMissingHandler(request.event.dest, 'topology')
}

function toEntry(event: TraceEvent, calls?: CallIndex): TimelineEntry {
  return { at: event.at, node: getSubject(event).node, event, call: calls?.callOf(event) }
}
