import { canonicalJson } from '../../../simulator/protocol/canonical-json.ts'
import type { Body, Json } from '../../../simulator/protocol/message.ts'
import { createClockReader, epochMs } from '../../../simulator/trace/clock.ts'
import type { EventOf } from '../../../simulator/trace/event.ts'
import type { Operation } from '../../../simulator/trace/trace-index.ts'
import type { Run } from '../run.ts'
import { dominates, findMaximalVersions, isVersionVector, type VersionVector } from './version-vector.ts'

// A store that keeps versions: what clients wrote, the vector that each write should have got, and what is to remain.

/** How concurrent writes are settled: by version vectors, or by the latest clock. */
export type ConflictMode = 'vv' | 'lww'

/** A write that a node took. */
export type VersionedWrite = {
  operation: Operation
  arrival: EventOf<'deliver'>
  key: string
  value: Json
  /** What the observer calls it: key, " = ", value. */
  label: string
  context: VersionVector
  /** The vector it should get. */
  vc: VersionVector
  /** The one it was answered, if it is one at all. */
  reportedVc: VersionVector | undefined
  /** What the node's own clock said when it came, in milliseconds since the run began. */
  clock: number
}

/** A version as an answer shows it. */
export type VersionedValue = { value: Json; vc: VersionVector }

/**
 * The writes of a run but for those that were refused, in the order in which they arrived. A client writes through one
 * node, so its writes of a key have a number each. In lww mode vectors settle nothing, and a write's is what it was
 * answered.
 */
export function findVersionedWrites(run: Run): VersionedWrite[] {
  const clock = createClockReader(run.trace)
  const isLww = getConflictMode(run) === 'lww'
  const counts = new Map<string, number>()
  return arrivals(run).map(({ operation, arrival }): VersionedWrite => {
    const { request, node, client, reply } = operation
    const key = request.key as string
    const context = (isVersionVector(request.context) ? request.context : {}) as VersionVector
    const number = (counts.get(`${client} ${key}`) ?? 0) + 1
    counts.set(`${client} ${key}`, number)
    const answered = isVersionVector(reply?.body.vc) ? (reply.body.vc as VersionVector) : undefined
    const value = request.value as Json
    return {
      operation,
      arrival,
      key,
      value,
      label: formatKeyValue(key, value),
      context,
      vc: (isLww ? answered : undefined) ?? { ...context, [client]: number },
      reportedVc: answered,
      clock: Math.floor(clock(node, arrival)) - epochMs,
    }
  })
}

function arrivals({ index }: Run): { operation: Operation; arrival: EventOf<'deliver'> }[] {
  return index.operations
    .flatMap((operation) => {
      const [arrival] = operation.sent.deliveries
      const refused = operation.reply?.body.type === 'error'
      return operation.request.type !== 'vv_write' || arrival === undefined || refused
        ? []
        : [{ operation, arrival }]
    })
    .sort((a, b) => a.arrival.id - b.arrival.id)
}

export function formatKeyValue(key: string, value: Json): string {
  return `${key} = ${canonicalJson(value)}`
}

/** What the scenario set; without a word of it, vv. */
export function getConflictMode({ index }: Run): ConflictMode {
  return index.operations.some(({ request }) => request.type === 'set_mode' && request.mode === 'lww')
    ? 'lww'
    : 'vv'
}

/** Which of these versions of one key are to remain when every node knows them all. */
export function findSurvivingVersions(
  mode: ConflictMode,
  versions: readonly VersionedWrite[],
): VersionedWrite[] {
  if (mode === 'vv') return findMaximalVersions(versions)
  const last = versions.reduce<VersionedWrite | undefined>(
    (best, one) => (best === undefined || isLater(one, best) ? one : best),
    undefined,
  )
  return last === undefined ? [] : [last]
}

function isLater(one: VersionedWrite, other: VersionedWrite): boolean {
  return one.clock === other.clock ? one.operation.node >= other.operation.node : one.clock > other.clock
}

/** Whether a version says nothing that another does not. */
export function isDominated({ vc }: { vc: VersionVector }, by: readonly { vc: VersionVector }[]): boolean {
  return by.some((other) => dominates(other.vc, vc) && !dominates(vc, other.vc))
}

/** The versions in the answer to a `vv_read`; undefined where it is no list of them. */
export function parseReadVersions(answer: Body | undefined): VersionedValue[] | undefined {
  const values = answer?.values
  if (answer?.type !== 'vv_read_ok' || !Array.isArray(values)) return undefined
  return values.every(isShown) ? (values as VersionedValue[]) : undefined
}

function isShown(given: Json): boolean {
  if (typeof given !== 'object' || given === null || Array.isArray(given)) return false
  const fields = Object.keys(given)
  return fields.length === 2 && fields.includes('value') && isVersionVector(given.vc)
}
