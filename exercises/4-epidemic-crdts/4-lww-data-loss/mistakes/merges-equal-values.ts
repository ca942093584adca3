import { findMaximalVersions, type Mistake } from '#checks'
import {
  formatRead,
  getLocalWrites,
  getReads,
  isAckedBefore,
  returnsWrite,
  type VersionedRead,
} from '../checks/reads.ts'
import { formatVersion, isLost, isLwwMode, type VersionedWrite } from '../checks/writes.ts'

export const mergesEqualValues: Mistake = {
  slug: 'merges-equal-values',
  title: 'Versions deduplicated by value',
  cause: 'Versions are identified by value, so when two clients write the same value, one write is lost.',
  fix: 'Deduplicate versions by vector, not by value. Two different writes can have the same value.',
  /** The store does keep siblings, and every lost write has the same value as one that survived. */
  evidence(run) {
    const reads = getReads(run)
    if (isLwwMode(run) || !reads.some(({ versions = [] }) => versions.length > 1)) return undefined
    const losses = reads.flatMap((read) => findLostLocalWrites(read).map((write) => ({ read, write })))
    const allHaveEqualValue = losses.every(({ read, write }) =>
      read.earlierWrites.some((other) => other.entryId === write.entryId && returnsWrite(read, other)),
    )
    const [first] = losses
    if (first === undefined || !allHaveEqualValue) return undefined
    return `${formatRead(first.read)} The node had also acknowledged ${formatVersion(first.write)}, a separate write of the same value.`
  },
}

function findLostLocalWrites(read: VersionedRead): VersionedWrite[] {
  return findMaximalVersions(getLocalWrites(read)).filter(
    (write) => isAckedBefore(write, read) && isLost(write, read.versions ?? []),
  )
}
