import {
  areVectorsEqual,
  describeWrite,
  dominates,
  findMessagesContaining,
  formatList,
  formatTime,
  formatValue,
  formatVector,
  getStoreHistory,
  isVersionVector,
  memoizePerRun,
  type Run,
  type Step,
  type VersionedValue,
  type VersionVector,
} from '#checks'
import {
  canonicalJson,
  createClockReader,
  epochMs,
  findStoreWrites,
  type SentMessage,
  type StoreWrite,
  type TracePoint,
} from '#trace'

export type VersionedWrite = StoreWrite & {
  context: VersionVector
  /** The correct vector. In lww mode, where vectors don't decide conflicts, this is the reported one. */
  vc: VersionVector
  /** The vector in the reply, if it is well formed. */
  reportedVc: VersionVector | undefined
  /** The node's clock when the write arrived, in ms since the start of the run. */
  clock: number
}

const maxWritesShown = 4

export function isLwwMode({ index }: Run): boolean {
  return index.operations.some(({ request }) => request.type === 'set_mode' && request.mode === 'lww')
}

/** All writes that weren't rejected, in order of arrival. */
export const getWrites = memoizePerRun((run) => {
  const readClock = createClockReader(run.trace)
  const isLww = isLwwMode(run)
  // Each client writes through a single node, so that node can number the client's writes to each key.
  const counters = new Map<string, number>()
  return findStoreWrites(run.index, { writeType: 'vv_write', readType: 'vv_read' })
    .filter(({ operation }) => operation.reply?.body.type !== 'error')
    .map((write): VersionedWrite => {
      const { request, client, reply } = write.operation
      const counter = (counters.get(`${client} ${write.key}`) ?? 0) + 1
      counters.set(`${client} ${write.key}`, counter)
      const context = isVersionVector(request.context) ? request.context : {}
      const reportedVc = isVersionVector(reply?.body.vc) ? reply.body.vc : undefined
      const vc = isLww && reportedVc ? reportedVc : { ...context, [client]: counter }
      const clock = Math.floor(readClock(write.node, write.received)) - epochMs
      return { ...write, context, vc, reportedVc, clock }
    })
})

/** The writes whose values a node had stored for a key just after an event. */
export function findStoredWrites(run: Run, node: string, key: string, event: TracePoint): VersionedWrite[] {
  const entries = getStoreHistory(run).entriesAt(node, key, event.id + 1)
  return getWrites(run).filter((write) => entries.some(({ entryId }) => entryId === write.entryId))
}

export function isSameVersion(a: VersionedValue, b: VersionedValue): boolean {
  return canonicalJson(a.value) === canonicalJson(b.value) && areVectorsEqual(a.vc, b.vc)
}

/** The first candidate that strictly dominates the version. */
export function findNewerVersion(
  { vc }: VersionedValue,
  candidates: VersionedValue[],
): VersionedValue | undefined {
  return candidates.find((other) => dominates(other.vc, vc) && !dominates(vc, other.vc))
}

/** Whether `versions` has neither the write nor a version that dominates it. */
export function isLost(write: VersionedWrite, versions: VersionedValue[]): boolean {
  return !versions.some(({ vc }) => dominates(vc, write.vc))
}

/** Messages to `dest` that contain the write's value. Only strings can be told apart from counters and clocks. */
export function findMessagesWithWrite(run: Run, { value }: VersionedWrite, dest: string): SentMessage[] {
  return typeof value === 'string' && value !== '' ? findMessagesContaining(run, value, dest) : []
}

/** `"milk" {c1:1}` */
export function formatVersion({ value, vc }: VersionedValue): string {
  return `${formatValue(value)} ${formatVector(vc)}`
}

export function formatVersions(versions: VersionedValue[]): string {
  return versions.length === 0 ? 'no versions' : formatList(versions.map(formatVersion))
}

export function formatWrite(write: VersionedWrite): string {
  return `At ${formatTime(write.received.at)}, ${describeVersionedWrite(write).text}`
}

/** Steps for the latest writes to a key, up to and including `until`. Always includes `failing`, however old it is. */
export function describeWrites(run: Run, key: string, until: TracePoint, failing?: VersionedWrite): Step[] {
  const writes = getWrites(run).filter((write) => write.key === key && write.received.id <= until.id)
  return writes
    .filter((write, index) => write === failing || index >= writes.length - maxWritesShown)
    .map(describeVersionedWrite)
}

function describeVersionedWrite(write: VersionedWrite): Step {
  const result = write.reportedVc === undefined ? '' : ` and got ${formatVector(write.reportedVc)}`
  return describeWrite(write, ` with context ${formatVector(write.context)}${result}`)
}
