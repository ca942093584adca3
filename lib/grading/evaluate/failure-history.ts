import type { Evidence } from '../../rules/checks/evidence.ts'
import type { Violation } from '../../rules/checks/finding.ts'
import type { Run } from '../../rules/checks/run.ts'
import { coerceToOtherType } from '../../rules/checks/values/set-workload.ts'
import type { Value } from '../../simulator/protocol/message.ts'
import type { TraceEvent } from '../../simulator/trace/event.ts'
import { containsValue } from '../../simulator/trace/trace-index.ts'
import { formatStoreEntry } from '../../simulator/trace/writes.ts'

/**
 * Returns a predicate for evidence that is about this failure. Each cited event must involve the failing value or happen
 * before one of the failure's steps (Lamport, 1978). If the failure has a value, at least one event must involve it.
 * A run that ended abnormally has no finding, and any of its events may be cited.
 */
export function createRelevanceTest(run: Run, finding?: Violation): (evidence: Evidence) => boolean {
  if (finding === undefined) return ({ events }) => events.length > 0
  const involvesValue = finding.value === undefined ? undefined : createValueTest(run, finding.value)
  let history: Set<number> | undefined
  return ({ events }) => {
    if (events.length === 0 || (involvesValue !== undefined && !events.some(involvesValue))) return false
    return events.every((event) => {
      if (involvesValue?.(event)) return true
      history ??= findCausalHistory(run, finding)
      return history.has(event.id)
    })
  }
}

/** In a store, any event about the entry's key counts. In a membership list, any event about the member does. */
function createValueTest({ index, trace }: Run, value: Value): (event: TraceEvent) => boolean {
  const record =
    index.replicaState.get(value)?.record ??
    // An entry that the observer never saw appears only in the request that wrote it.
    index.operations.find(
      ({ request: { key, value: written } }) =>
        typeof key === 'string' && written !== undefined && formatStoreEntry(key, written) === value,
    )?.request
  const subject = (record?.key ?? record?.node ?? value) as Value
  const isNode = trace.plan.nodes.includes(subject as string)
  // A value that came back with the wrong type is still the same value.
  const forms = [subject, coerceToOtherType(subject) ?? subject]
  return (event) => {
    if ('value' in event)
      return forms.includes((event.record?.key ?? event.record?.node ?? event.value) as Value)
    if (!('message' in event)) return 'node' in event && event.node === subject
    const body = index.sent[event.message]?.event.body
    // Tables of nodes, such as heartbeat tables, name a member only in a key.
    if (isNode && Object.values(body ?? {}).some((field) => Object.hasOwn(Object(field), String(subject))))
      return true
    return (
      [event.src, event.dest].includes(subject as string) || forms.some((form) => containsValue(body, form))
    )
  }
}

/** The IDs of the events that happen before the failure's steps, and of those events' immediate effects. */
function findCausalHistory({ trace: { events }, index }: Run, { steps }: Violation): Set<number> {
  /** The ID of each participant's last event in the history. */
  const frontier = new Map<string, number>()
  const extend = (participant: string, id: number) =>
    frontier.set(participant, Math.max(id, frontier.get(participant) ?? -1))
  for (const { kind, at, eventId, node, link } of steps) {
    // An action that never happened could have happened at any time until the end of the run.
    const until = kind === 'missing' ? Number.POSITIVE_INFINITY : at
    const id = eventId ?? events.findLastIndex((event) => event.at <= until)
    const event = events[eventId ?? -1]
    for (const participant of [network, node, link?.from, link?.to, event && getParticipant(event)])
      if (participant !== undefined) extend(participant, id)
  }
  const past = new Set<number>()
  for (const event of events.toReversed()) {
    if (event.id > (frontier.get(getParticipant(event)) ?? -1)) continue
    past.add(event.id)
    if (event.kind === 'deliver') extend(event.src, index.sent[event.message]?.event.id ?? -1)
  }
  // A handler is atomic, and a message's arrival or loss belongs with its send.
  const effects = events.filter(({ kind, cause }) => kind !== 'timer' && past.has(cause ?? -1))
  const arrivals = new Set(effects.filter(({ kind }) => kind === 'deliver').map(({ id }) => id))
  const replies = events.filter(({ kind, cause }) => kind === 'send' && arrivals.has(cause ?? -1))
  return new Set([...past, ...[...effects, ...replies].map(({ id }) => id)])
}

/** Partitions and heals belong to no node, so they get this placeholder participant. */
const network = 'network'

function getParticipant(event: TraceEvent): string {
  if ('node' in event) return event.node
  if (!('src' in event)) return network
  return event.kind === 'deliver' ? event.dest : event.src
}
