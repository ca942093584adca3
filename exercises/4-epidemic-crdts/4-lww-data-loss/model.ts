// The reference model: what clients wrote and read, and which versions a correct replica would keep.
import { format, groupBy, memoizePerRun, type Run, type Step } from '#checks'
import {
  areVectorsEqual,
  describeDeviation,
  describeWrite,
  findMaximalVersions,
  findSearchToken,
  formatVector,
  getStoreHistory,
  isKeyNotFound,
  isVersionVector,
  parseReadVersions,
  type VersionedValue,
  type VersionVector,
} from '#stores'
import {
  canonicalJson,
  createClockReader,
  findStoreWrites,
  getEpochMs,
  isClient,
  type StoreWrite,
  type TracePoint,
  type Value,
} from '#trace'

export type Write = StoreWrite & {
  context: VersionVector
  /** The correct vector. In lww mode, where vectors don't decide conflicts, this is the reported one. */
  vc: VersionVector
  /** The vector in the reply, if it is well formed. */
  reportedVc: VersionVector | undefined
  /** The node's clock when the write arrived, in ms since the start of the run. */
  clock: number
}

export type Read = ReturnType<typeof getReads>[number]

export const isLwwMode = (run: Run) => run.requests('set_mode').some(({ request }) => request.mode === 'lww')

/** All writes that weren't rejected, in order of arrival. */
export const getWrites = memoizePerRun((run) => {
  const readClock = createClockReader(run.trace)
  const isLww = isLwwMode(run)
  // Each client writes through a single node, so that node can number the client's writes to each key.
  const counters = new Map<string, number>()
  return findStoreWrites(run.index, { writeType: 'vv_write', readType: 'vv_read' })
    .filter(({ operation }) => operation.reply?.body.type !== 'error')
    .map((write): Write => {
      const { request, client, reply } = write.operation
      const counter = (counters.get(`${client} ${write.key}`) ?? 0) + 1
      counters.set(`${client} ${write.key}`, counter)
      const context = isVersionVector(request.context) ? request.context : {}
      const reportedVc = isVersionVector(reply?.body.vc) ? reply.body.vc : undefined
      const vc = isLww && reportedVc ? reportedVc : { ...context, [client]: counter }
      const clock = Math.floor(readClock(write.node, write.received)) - getEpochMs(run.plan)
      return { ...write, context, vc, reportedVc, clock }
    })
})

/** The writes to a key on any node, up to and including an event. */
export const getWritesUntil = (run: Run, key: string, { id }: TracePoint) =>
  getWrites(run).filter((write) => write.key === key && write.received.id <= id)

/** The reads that got a reply, in order of arrival. `versions` is empty for error 20, and undefined if malformed. */
export const getReads = memoizePerRun((run) => {
  const reads = run.requests('vv_read').flatMap((operation) => {
    const { request, node, reply, sent } = operation
    const [key, received] = [request.key as string, sent.deliveries[0]]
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
  return getWrites(run).filter((write) => entries.some(({ entryId }) => entryId === write.entryId))
}

/** Undefined if the same value was written to the key twice, because the observer can't tell those writes apart. */
export function findOnlyWrite(run: Run, entryId: Value | undefined): Write | undefined {
  const writes = getWrites(run).filter((write) => write.entryId === entryId)
  return writes.length === 1 ? writes[0] : undefined
}

/** The versions that remain once a replica has merged all these writes to one key. */
export function findSurvivors(run: Run, writes: Write[]): Write[] {
  if (!isLwwMode(run)) return findMaximalVersions(writes)
  return writes.toSorted((a, b) => a.clock - b.clock || a.node.localeCompare(b.node)).slice(-1)
}

/**
 * The messages and timers that changed a node's versions of the key, or should have, in order. The protocol is the
 * learner's own, so a message counts as carrying a write if it contains the value. This heuristic only explains
 * failures; it never causes one.
 */
export function findTransitions(run: Run, key: string, node: string) {
  const history = getStoreHistory(run)
  const writes = getWrites(run).filter((write) => write.key === key)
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
  const ignored = groupBy(neverStored, (write) => findFirstArrivalId(run, write, node))
  const changes = spans.flatMap(({ startEvent, endEvent }) => [startEvent.cause ?? -1, endEvent?.cause ?? -1])
  const triggerIds = [...new Set([...changes, ...ignored.keys()])].sort((a, b) => a - b)
  return triggerIds.flatMap((id) => {
    const trigger = run.trace.events[id]
    if (trigger?.kind !== 'deliver' && trigger?.kind !== 'timer') return []
    const [before, after] = [storedAfter(id - 1), storedAfter(id)]
    const incoming = [...(ignored.get(id) ?? []), ...after].filter((write) => !before.includes(write))
    const isClientWrite = trigger.kind === 'deliver' && isClient(trigger.src) && incoming.length > 0
    const expected = isClientWrite && isLwwMode(run) ? incoming : findSurvivors(run, [...before, ...incoming])
    // The versions that the node lost or shouldn't have kept.
    const wrong = writes.filter((write) => after.includes(write) !== expected.includes(write))
    return { trigger, node, isClientWrite, before, incoming, after, expected, wrong }
  })
}

/** Infinite if the write never reached the node. */
function findFirstArrivalId(run: Run, write: Write, node: string): number {
  if (write.node === node) return write.received.id
  const token = findSearchToken(write.value)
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
  const toVersion = ({ value, vc, clock, node }: Write) =>
    isLwwMode(run) ? { value, clock, node } : { value, vc }
  const reason = isClientWrite && isLwwMode(run) ? { reason: 'client-write' as const } : {}
  const [had, has] = [before.map(toVersion), after.map(toVersion)]
  const received = incoming.map(toVersion).map((version) => ({ ...version, ...reason }))
  const states = { had, received, expected: expected.map(toVersion), has }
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
