import { memoizePerRun, type Run } from '#checks'
import { isVersionVector, type VersionVector } from '#stores'
import { createClockReader, findStoreWrites, getEpochMs, type StoreWrite, type Value } from '#trace'

export type Write = StoreWrite & {
  context: VersionVector
  /** The correct vector. In lww mode, where vectors don't decide conflicts, this is the reported one. */
  vc: VersionVector
  /** The vector in the reply, if it is well formed. */
  reportedVc: VersionVector | undefined
  /** The node's clock when the write arrived, in ms since the start of the run. */
  clock: number
}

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

/** Undefined if the same value was written to the key twice, because the observer can't tell those writes apart. */
export function findOnlyWrite(run: Run, entryId: Value | undefined): Write | undefined {
  const writes = getWrites(run).filter((write) => write.entryId === entryId)
  return writes.length === 1 ? writes[0] : undefined
}
