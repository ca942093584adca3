import { groupBy, memoizePerRun, type Run } from '#checks'
import { findVersionedWrites, type VersionedWrite } from '#stores'
import { createClockReader, getEpochMs, type Value } from '#trace'

/** `clock` is the node's clock when the write arrived, in ms since the start of the run. */
export type Write = VersionedWrite & { clock: number }

/** All writes that weren't rejected, in order of arrival. */
export const getWrites = memoizePerRun((run) => {
  const readClock = createClockReader(run.trace)
  return findVersionedWrites(run).map(
    (write): Write => ({
      ...write,
      clock: Math.floor(readClock(write.node, write.received)) - getEpochMs(run.plan),
    }),
  )
})

const getWritesByKey = memoizePerRun((run) => groupBy(getWrites(run), ({ key }) => key))

export const getKeyWrites = (run: Run, key: string): Write[] => getWritesByKey(run).get(key) ?? []

export const getWritesById = memoizePerRun((run) =>
  groupBy(getWrites(run), ({ entryId }): Value | undefined => entryId),
)

/** Undefined if the same value was written to the key twice, because the observer can't tell those writes apart. */
export function findOnlyWrite(run: Run, entryId: Value | undefined): Write | undefined {
  const writes = getWritesById(run).get(entryId)
  return writes?.length === 1 ? writes[0] : undefined
}
