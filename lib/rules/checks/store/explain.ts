import { formatType, formatValue } from '../../../common/format.ts'
import type { Json, Value } from '../../../simulator/protocol/message.ts'
import type { EventOf } from '../../../simulator/trace/event.ts'
import type { ReplicaState } from '../../../simulator/trace/replica-state.ts'
import { containsValue, isLateReply } from '../../../simulator/trace/trace-index.ts'
import type { StoreWrite } from '../../../simulator/trace/writes.ts'
import { memoizePerRun } from '../memoize-per-run.ts'
import { Run } from '../run.ts'
import { type Step, step } from '../steps.ts'
import { usesCustomEncoding } from '../values/encoded-values.ts'
import { findStalledLink } from '../values/missing-values.ts'
import { explainStalledLink } from '../values/stalled-link.ts'
import { explainUntracedWrite } from '../values/untraced-write.ts'
import { getEventEntry, getStoreHistory, getWritesByEntry, type StoreEntry } from './history.ts'

/** `"x" = 3` */
export function formatKeyValue(entry: Pick<StoreEntry, 'key' | 'value'> | undefined): string {
  return entry === undefined ? 'no value' : `${formatValue(entry.key)} = ${formatValue(entry.value)}`
}

/** `detail` continues the sentence. */
export function describeWrite(write: StoreWrite, detail = ''): Step {
  const { client, sent } = write.operation
  return step.event(
    sent.event,
    `${client} wrote ${formatKeyValue(write)} to ${write.node}${detail}.`,
    write.entryId,
  )
}

/** A node storing or discarding an entry, and the message or timer that triggered it. */
export function describeStoreChange({ trace, index }: Run, event: EventOf<'learn' | 'forget'>): Step {
  const trigger = trace.events[event.cause ?? -1]
  let text = `${event.node} ${event.kind === 'learn' ? 'stored' : 'discarded'} ${formatKeyValue(getEventEntry(event))}`
  if (trigger?.kind === 'timer') text += ' when a timer fired'
  if (trigger?.kind === 'deliver')
    text += ` after receiving ${formatType(index.sent[trigger.message]?.event.body.type)} from ${trigger.src}`
  return step.event(event, `${text}.`)
}

/** Finds a distinctive part of a value to search messages for. Small numbers and short strings match by accident. */
export function findSearchToken(value: Json): Value | undefined {
  if (typeof value === 'number') return Math.abs(value) >= 1000 ? value : undefined
  if (typeof value === 'string') return value.length >= 4 ? value : undefined
  if (typeof value !== 'object' || value === null) return undefined
  return Object.values(value)
    .map(findSearchToken)
    .find((token) => token !== undefined)
}

const getEntryWrites = memoizePerRun((run: Run) => getWritesByEntry(run))

/** The entry's search token, unless a message could have it for another reason: as a key, or in another entry. */
export function findEntryToken(run: Run, { value, entryId }: StoreEntry): Value | undefined {
  const token = findSearchToken(value)
  if (token === undefined) return undefined
  const own = getEntryWrites(run).get(entryId) ?? []
  const isShared = run
    .requests()
    .some((other) =>
      own.includes(other) ? other.request.key === token : containsValue(other.request, token),
    )
  return isShared ? undefined : token
}

/** Explains why `node` lacks a write at the deadline: it was discarded, ignored, dropped or never sent. */
export function explainMissingWrite(run: Run, write: StoreWrite, node: string, deadline: number): Step[] {
  if (!getStoreHistory(run).observedKeys.includes(write.key)) return []
  const label = formatKeyValue(write)
  const value = write.entryId
  const spans = getStoreHistory(run).spansOfEntry(node, write)
  const span = spans.findLast(({ startEvent }) => startEvent.at <= deadline)
  if (span !== undefined)
    return span.endEvent?.kind === 'forget' ? [step.cause(describeStoreChange(run, span.endEvent))] : []

  const notStored = step.missing(deadline, `${node} still hadn't stored ${label}.`, { node, value })
  const token = findEntryToken(run, write)
  if (node === write.node) return [notStored]
  const holders = getStoreHistory(run)
    .allSpans.filter((other) => other.entryId === value && other.startEvent.at <= deadline)
    .filter(({ to }) => to > deadline)
    .map(({ startEvent }) => startEvent)
  if (token === undefined) {
    const carrier = findLikelyCarrier(run, write, node, deadline)
    return [
      ...(carrier ? [step.received(carrier)] : explainUntracedWrite(run, holders, node, deadline)),
      notStored,
    ]
  }

  const messages = run.messages({ to: node, carrying: token, until: deadline })
  const delivered = messages.find(
    (message) => !isLateReply(message) && message.deliveries.some(({ at }) => at <= deadline),
  )
  if (delivered !== undefined) {
    const describe = delivered.drops.length > 0 ? step.sent : step.received
    return [{ ...describe(delivered, token), value }, notStored]
  }
  const link = findStalledLink(run, token, holders, [node])
  if (link === undefined)
    return [...messages.slice(-1).map((last) => ({ ...step.sent(last, token), value })), notStored]
  const isEncoded = encodesTokens(run)
  const steps = explainStalledLink(run, { ...link, value: token, until: deadline, isEncoded })
  return steps.map((other) => (other.value === token ? { ...other, value } : other))
}

/**
 * The other side of a conflict that either write may win: how `node` discarded `write`, or received it and didn't store it.
 * `shown` explains the first side, and may already have that message.
 */
export function describeRejection(
  run: Run,
  write: StoreWrite,
  node: string,
  deadline: number,
  shown: Step[],
): Step[] {
  const steps = explainMissingWrite(run, write, node, deadline)
    .filter((cited) => cited.node === node && cited.value === write.entryId)
    .filter(({ eventId }) => eventId === undefined || !shown.some((other) => other.eventId === eventId))
  const handling = steps.findLast(({ kind }) => kind === 'deliver' || kind === 'forget')
  const notStored = steps.filter(({ kind, link }) => kind === 'missing' && link === undefined)
  return [handling ?? [], notStored].flat().map(({ isCause: _, ...cited }) => step.decisive(cited))
}

/** The first message since a write to bring `node` both its key and its value. A number or a string could be any field. */
function findLikelyCarrier(run: Run, { key, value, received }: StoreWrite, node: string, deadline: number) {
  if (typeof value === 'number' || typeof value === 'string') return undefined
  return run.messages({ to: node }).find(({ event, deliveries: [delivery], drops }) => {
    if (event.id < received.id || !delivery || delivery.at > deadline || drops.length > 0) return false
    const json = JSON.stringify(event.body)
    return json.includes(JSON.stringify(key)) && json.includes(JSON.stringify(value))
  })
}

/** Whether messages may hide search tokens. `usesCustomEncoding` expects replica state to be indexed by such tokens. */
function encodesTokens({ trace, index }: Run): boolean {
  const replicaState: ReplicaState = new Map()
  for (const replicas of index.replicaState.values()) {
    const value = findSearchToken(replicas.record?.value ?? null)
    if (value !== undefined) replicaState.set(value, { ...replicas, value, record: undefined })
  }
  return usesCustomEncoding(new Run(trace, { ...index, replicaState }))
}
