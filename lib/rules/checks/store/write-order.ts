import { isVersionVector, type VersionVector } from '../../../simulator/protocol/version-vector.ts'
import { findStoreWrites, type StoreWrite } from '../../../simulator/trace/writes.ts'
import type { IndexedTrace } from '../memoize-per-run.ts'

// How the writes to one key are ordered. The stores' checks and their replica model both use these rules.

export type Timestamp = { ts: number; node: string }

/** Orders last-writer-wins entries by timestamp, then by node ID. Positive if `a` wins. */
export function compareEntries(a: Timestamp, b: Timestamp): number {
  if (a.ts !== b.ts) return a.ts - b.ts
  return a.node < b.node ? -1 : a.node > b.node ? 1 : 0
}

/** Whether the node that accepted `write` had already acknowledged `earlier`, or stored it at the event `storedId`. */
export function hasSeenWrite(write: StoreWrite, earlier: StoreWrite, storedId = Infinity): boolean {
  const { node, key, received } = write
  if (earlier.key !== key || earlier.received.id >= received.id) return false
  const acknowledgedId = earlier.node === node ? earlier.acknowledged?.id : undefined
  return Math.min(acknowledgedId ?? Infinity, storedId) < received.id
}

/** Whether a store with version vectors was switched to last-writer-wins. */
export function isLwwMode({ index }: IndexedTrace): boolean {
  return index.operations.some(({ request }) => request.type === 'set_mode' && request.mode === 'lww')
}

export type VersionedWrite = StoreWrite & {
  context: VersionVector
  /** The correct vector. In lww mode, where vectors don't decide conflicts, this is the reported one. */
  vc: VersionVector
  /** The vector in the reply, if it is well formed. */
  reportedVc: VersionVector | undefined
}

/** Every `vv_write` that wasn't rejected, in order of arrival. */
export function findVersionedWrites(run: IndexedTrace): VersionedWrite[] {
  const isLww = isLwwMode(run)
  // Each client writes through a single node, so that node can number the client's writes to each key.
  const counters = new Map<string, number>()
  const writes = findStoreWrites(run.index, 'vv_write').filter(
    ({ operation }) => operation.reply?.body.type !== 'error',
  )
  return writes.map((write) => {
    const { client, reply } = write.operation
    const reportedVc = isVersionVector(reply?.body.vc) ? reply.body.vc : undefined
    const next = (counters.get(`${client} ${write.key}`) ?? 0) + 1
    const reported = reportedVc?.[client] ?? 0
    // Contexts are planned, so one may count a write that late replies have held back. A node may count on from it.
    const counter = reported > next && wasCounted(writes, write, reported - 1) ? reported : next
    counters.set(`${client} ${write.key}`, counter)
    const context = getContext(write)
    const vc = isLww && reportedVc ? reportedVc : { ...context, [client]: counter }
    return { ...write, context, vc, reportedVc }
  })
}

const getContext = ({ operation: { request } }: StoreWrite): VersionVector =>
  isVersionVector(request.context) ? request.context : {}

/** Whether a context had this count for the write's client and key before the write was acknowledged. */
function wasCounted(
  writes: StoreWrite[],
  { key, operation, acknowledged }: StoreWrite,
  count: number,
): boolean {
  return writes.some(
    (other) =>
      other.key === key &&
      other.received.id < (acknowledged?.id ?? 0) &&
      getContext(other)[operation.client] === count,
  )
}
