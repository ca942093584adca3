import { findVersionedWrites, type Run, type VersionedValue, type VersionedWrite } from '#checks'
import { type Reading, readingsOf } from './version-reads.ts'

/** A write, what its node had taken before under the key, and the next read there. */
export type Birth = {
  written: VersionedWrite
  before: VersionedWrite[]
  reading: Reading
  shown: VersionedValue[]
}

/** In the order in which they arrived; only writes that a client read back before the key was written there again. */
export function birthsIn(run: Run): Birth[] {
  const readings = readingsOf(run)
  const writes = findVersionedWrites(run)
  return writes.flatMap((written, place): Birth[] => {
    const isHere = (other: VersionedWrite) =>
      other.key === written.key && other.operation.node === written.operation.node
    const next = writes.slice(place + 1).find(isHere)?.arrival.id ?? Number.POSITIVE_INFINITY
    const reading = readings.find(
      ({ arrival, key, node }) =>
        key === written.key && node === written.operation.node && arrival.id > written.arrival.id,
    )
    if (reading?.shown === undefined || reading.arrival.id > next) return []
    return [{ written, before: writes.slice(0, place).filter(isHere), reading, shown: reading.shown }]
  })
}
