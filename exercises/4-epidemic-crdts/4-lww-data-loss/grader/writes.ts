import { memoizePerRun } from '#checks'
import { findVersionedWrites, type VersionedWrite } from '#stores'
import { createClockReader } from '#trace'
import { indexWrites } from '../../../shared/stores.ts'

/** `clock` is the node's clock when the write arrived, in ms, as `node.now()` returns it. */
export type Write = VersionedWrite & { clock: number }

/** All writes that weren't rejected, in order of arrival. */
export const getWrites = memoizePerRun((run) => {
  const readClock = createClockReader(run.trace)
  return findVersionedWrites(run).map(
    (write): Write => ({
      ...write,
      clock: Math.floor(readClock(write.node, write.received)),
    }),
  )
})

export const { getKeyWrites, getEntryWrites, findOnlyWrite } = indexWrites(getWrites)
