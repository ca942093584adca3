import { canonicalJson } from '../../../simulator/protocol/canonical-json.ts'
import type { Body, Json } from '../../../simulator/protocol/message.ts'
import { createClockReader, epochMs } from '../../../simulator/trace/clock.ts'
import type { EventOf } from '../../../simulator/trace/event.ts'
import type { Operation } from '../../../simulator/trace/trace-index.ts'
import type { Run } from '../run.ts'
import { dominates, findMaximalVersions, isVersionVector, type VersionVector } from './version-vector.ts'

// A reference model of a versioned store: the vector that each write should get, and which versions should survive.

/** How concurrent writes are resolved: version vectors or last write wins. */
export type ConflictMode = 'vv' | 'lww'

export type VersionedWrite = {
  operation: Operation
  arrival: EventOf<'deliver'>
  key: string
  value: Json
  /** The entry's ID in `learn` and `forget` events. */
  label: string
  context: VersionVector
  /** The expected vector. */
  vc: VersionVector
  /** The vector in the node's reply, if valid. */
  reportedVc: VersionVector | undefined
  /** The node's local clock when the write arrived, in ms since the start of the run. */
  clock: number
}

/** A version in a read reply. */
export type VersionedValue = { value: Json; vc: VersionVector }

/**
 * The writes that weren't rejected, in order of arrival. Each client writes through one node, so its writes to a key
 * are numbered sequentially. In `lww` mode vectors don't resolve conflicts, so the reported vector is accepted as is.
 */
export function findVersionedWrites(run: Run): VersionedWrite[] {
  const clock = createClockReader(run.trace)
  const isLww = getConflictMode(run) === 'lww'
  const counts = new Map<string, number>()
  return findAcceptedWrites(run).map(({ operation, arrival }): VersionedWrite => {
    const { request, node, client, reply } = operation
    const key = request.key as string
    const context = (isVersionVector(request.context) ? request.context : {}) as VersionVector
    const sequence = (counts.get(`${client} ${key}`) ?? 0) + 1
    counts.set(`${client} ${key}`, sequence)
    const reportedVc = isVersionVector(reply?.body.vc) ? (reply.body.vc as VersionVector) : undefined
    const value = request.value as Json
    return {
      operation,
      arrival,
      key,
      value,
      label: formatKeyValue(key, value),
      context,
      vc: (isLww ? reportedVc : undefined) ?? { ...context, [client]: sequence },
      reportedVc,
      clock: Math.floor(clock(node, arrival)) - epochMs,
    }
  })
}

function findAcceptedWrites({ index }: Run): { operation: Operation; arrival: EventOf<'deliver'> }[] {
  return index.operations
    .flatMap((operation) => {
      const [arrival] = operation.sent.deliveries
      const isRejected = operation.reply?.body.type === 'error'
      return operation.request.type !== 'vv_write' || arrival === undefined || isRejected
        ? []
        : [{ operation, arrival }]
    })
    .sort((a, b) => a.arrival.id - b.arrival.id)
}

export function formatKeyValue(key: string, value: Json): string {
  return `${key} = ${canonicalJson(value)}`
}

export function getConflictMode({ index }: Run): ConflictMode {
  return index.operations.some(({ request }) => request.type === 'set_mode' && request.mode === 'lww')
    ? 'lww'
    : 'vv'
}

/** The versions of one key that should remain after the replicas converge. */
export function findSurvivingVersions(
  mode: ConflictMode,
  versions: readonly VersionedWrite[],
): VersionedWrite[] {
  if (mode === 'vv') return findMaximalVersions(versions)
  const last = versions.reduce<VersionedWrite | undefined>(
    (best, version) => (best === undefined || isLater(version, best) ? version : best),
    undefined,
  )
  return last === undefined ? [] : [last]
}

function isLater(a: VersionedWrite, b: VersionedWrite): boolean {
  return a.clock === b.clock ? a.operation.node >= b.operation.node : a.clock > b.clock
}

/** Whether another version strictly dominates this one. */
export function isDominated(
  { vc }: { vc: VersionVector },
  others: readonly { vc: VersionVector }[],
): boolean {
  return others.some((other) => dominates(other.vc, vc) && !dominates(vc, other.vc))
}

/** The versions in a `vv_read` reply, or undefined if the reply is malformed. */
export function parseReadVersions(reply: Body | undefined): VersionedValue[] | undefined {
  const values = reply?.values
  if (reply?.type !== 'vv_read_ok' || !Array.isArray(values)) return undefined
  return values.every(isVersionedValue) ? (values as VersionedValue[]) : undefined
}

function isVersionedValue(item: Json): boolean {
  if (typeof item !== 'object' || item === null || Array.isArray(item)) return false
  const fields = Object.keys(item)
  return fields.length === 2 && fields.includes('value') && isVersionVector(item.vc)
}
