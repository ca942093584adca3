// The reference model: what clients wrote and read, and which versions a correct replica would keep.

import { format, groupBy, memoizePerRun, type Run, type Step } from '#checks'
import {
  areVectorsEqual,
  describeDeviation,
  describeWrite,
  findEntryToken,
  findMaximalVersions,
  formatVector,
  getStoreHistory,
  isKeyNotFound,
  isLwwMode,
  parseReadVersions,
  type VersionedValue,
} from '#stores'
import { canonicalJson, isClient, type TracePoint } from '#trace'
import { findPossibleWinners, winsByClock } from './lww-order.ts'
import { getEntryWrites, getKeyWrites, type Write } from './writes.ts'

export type Read = ReturnType<typeof getReads>[number]

/** The writes to a key on any node, up to and including an event. */
export const getWritesUntil = (run: Run, key: string, { id }: TracePoint) =>
  getKeyWrites(run, key).filter((write) => write.received.id <= id)

/** The reads that got a reply, in order of arrival. `versions` is empty for error 20, and undefined if malformed. */
export const getReads = memoizePerRun((run) => {
  const reads = run.requests('vv_read').flatMap((operation) => {
    const { request, node, reply, sent } = operation
    const key = request.key as string
    const received = sent.deliveries[0]
    if (!received || !reply) return []
    const versions = isKeyNotFound(operation) ? [] : parseReadVersions(reply.body)
    const earlierWrites = getWritesUntil(run, key, received)
    return { operation, reply, received, key, node, versions, earlierWrites }
  })
  return reads.sort((a, b) => a.received.id - b.received.id)
})

export const isSameVersion = (a: VersionedValue, b: VersionedValue) =>
  canonicalJson(a.value) === canonicalJson(b.value) && areVectorsEqual(a.vc, b.vc)

export const returnsWrite = ({ versions = [] }: Read, write: Write) =>
  versions.some((version) => isSameVersion(version, write))

/** The writes whose values a node had stored for a key just after an event. */
export function findStoredWrites(run: Run, node: string, key: string, event: TracePoint): Write[] {
  const entries = getStoreHistory(run).entriesAt(node, key, event.id + 1)
  return entries
    .flatMap(({ entryId }) => getEntryWrites(run, entryId))
    .sort((a, b) => a.received.id - b.received.id)
}

/**
 * The versions that remain once a replica has merged all these writes to one key. If lww mode allows several winners,
 * the first of them in `chosen`, the writes that the program kept, is correct.
 */
export function findSurvivors(run: Run, writes: Write[], chosen: Write[]): Write[] {
  if (writes.length === 1) return writes
  if (!isLwwMode(run)) return findMaximalVersions(writes)
  const winners = findPossibleWinners(run, writes)
  const winner = chosen.find((write) => winners.includes(write)) ?? winners.at(-1)
  return winner ? [winner] : []
}

/**
 * The messages and timers that changed a node's versions of the key, or should have, in order. The protocol is the
 * learner's own, so a message counts as carrying a write if it contains the value. This heuristic only explains
 * failures; it never causes one.
 */
export function findTransitions(run: Run, key: string, node: string) {
  const history = getStoreHistory(run)
  const writes = getKeyWrites(run, key)
  const byEntry = new Map(writes.map((write) => [write.entryId, write]))
  const spans = history.spans(node, key)
  // The model needs to match each stored value with exactly one write.
  const isAmbiguous = byEntry.size < writes.length || spans.some(({ entryId }) => !byEntry.has(entryId))
  if (isAmbiguous || !history.observedKeys.includes(key)) return []
  const storedAfter = (id: number) =>
    spans
      .filter(
        ({ startEvent, endEvent }) => (startEvent.cause ?? 0) <= id && id < (endEvent?.cause ?? Infinity),
      )
      .flatMap(({ entryId }) => byEntry.get(entryId) ?? [])
  // Storing a write late is allowed, so its arrival counts only if the node never stored it.
  const neverStored = writes.filter((write) => !history.everStored(node, write))
  const changes = spans.flatMap(({ startEvent, endEvent }) => [startEvent.cause ?? -1, endEvent?.cause ?? -1])
  const ignored = groupBy(neverStored, (write) => {
    // A node that queues writes applies them in the step that replies, such as a timer's.
    const repliedIn = write.node === node ? write.operation.sent.reply?.event.cause : undefined
    const arrivedIn = findFirstArrivalId(run, write, node)
    if (repliedIn === undefined) return arrivedIn
    const mayBeQueued = run.trace.events[repliedIn]?.kind === 'timer' && !changes.includes(arrivedIn)
    return mayBeQueued || changes.includes(repliedIn) ? repliedIn : arrivedIn
  })
  const triggerIds = [...new Set([...changes, ...ignored.keys()])].sort((a, b) => a - b)
  return triggerIds.flatMap((id) => {
    const trigger = run.trace.events[id]
    if (trigger?.kind !== 'deliver' && trigger?.kind !== 'timer') return []
    const before = storedAfter(id - 1)
    const after = storedAfter(id)
    const incoming = [...(ignored.get(id) ?? []), ...after].filter((write) => !before.includes(write))
    const isClientWrite = trigger.kind === 'deliver' && isClient(trigger.src) && incoming.length > 0
    const expected =
      isClientWrite && isLwwMode(run) ? incoming : findSurvivors(run, [...before, ...incoming], after)
    // The versions that the node lost or shouldn't have kept.
    const wrong = writes.filter((write) => after.includes(write) !== expected.includes(write))
    return { trigger, node, isClientWrite, before, incoming, after, expected, wrong }
  })
}

/** Infinite if the write never reached the node. */
function findFirstArrivalId(run: Run, write: Write, node: string): number {
  if (write.node === node) return write.received.id
  const token = findEntryToken(run, write)
  const messages = token === undefined ? [] : run.messages({ to: node, carrying: token })
  const deliveries = messages.flatMap(({ deliveries, drops }) => (drops.length > 0 ? [] : deliveries))
  return Math.min(...deliveries.map(({ id }) => id))
}

/** The first transition, up to time `until`, after which the node and the model disagree about this write. */
export function findDeviation(run: Run, write: Write, node: string, until: number) {
  const transitions = findTransitions(run, write.key, node)
  return transitions.find(({ trigger, wrong }) => trigger.at <= until && wrong.includes(write))
}

export function explainDeviation(run: Run, write: Write, node: string, until: number): Step[] | undefined {
  const deviation = findDeviation(run, write, node, until)
  if (deviation === undefined) return undefined
  const { trigger, isClientWrite, before, incoming, expected, after } = deviation
  const toVersion = ({ value, vc, clock, node }: Write) => {
    if (!isLwwMode(run)) return { value, vc }
    // Clocks would point to the wrong winner if it needed a timestamp ahead of its clock.
    const isDecidedByClock = [...before, ...incoming].every((loser) =>
      expected.every((winner) => winner === loser || winsByClock(run, winner, loser)),
    )
    return isClientWrite || isDecidedByClock ? { value, clock, node } : { value }
  }
  const reason = isClientWrite && isLwwMode(run) ? { reason: 'client-write' as const } : {}
  const had = before.map(toVersion)
  const has = after.map(toVersion)
  const received = incoming.map(toVersion).map((version) => ({ ...version, ...reason }))
  // A client's write may need a timestamp ahead of its clock.
  const toExpected = (write: Write) =>
    isClientWrite && isLwwMode(run) ? { value: write.value } : toVersion(write)
  const states = { had, received, expected: expected.map(toExpected), has }
  return describeDeviation(run, trigger, write.key, states, write.entryId)
}

/** `"milk" {c1:1}` */
export const formatVersion = ({ value, vc }: VersionedValue) => `${format.value(value)} ${formatVector(vc)}`

export const formatVersions = (versions: VersionedValue[]) =>
  versions.length === 0 ? 'no versions' : format.list(versions.map(formatVersion))

export function describeVersionedWrite(write: Write): Step {
  const result = write.reportedVc === undefined ? '' : ` and got ${formatVector(write.reportedVc)}`
  const context =
    Object.keys(write.context).length === 0 ? '' : ` with context ${formatVector(write.context)}`
  return describeWrite(write, context + result)
}

/** Adds the writer's clock, which decides a conflict in lww mode. */
export function describeTimedWrite(write: Write): Step {
  const step = describeVersionedWrite(write)
  return { ...step, text: `${step.text} ${write.node}'s clock read ${format.clockReading(write.clock)}.` }
}
