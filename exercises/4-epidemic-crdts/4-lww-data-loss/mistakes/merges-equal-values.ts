import { cite, type Mistake } from '#checks'
import { formatRead, getLocalWrites, getReads, returnsWrite } from '../checks/reads.ts'
import { formatVersion, isLost } from '../checks/writes.ts'
import { findFailingRead } from './failure.ts'

export const mergesEqualValues: Mistake = {
  slug: 'merges-equal-values',
  title: 'Versions deduplicated by value',
  cause: 'Versions are identified by value, so when two clients write the same value, one write is lost.',
  fix: 'Deduplicate versions by vector, not by value. Two different writes can have the same value.',
  /** The store keeps siblings, and every lost write has the same value as one that survived. */
  *evidence(run, finding) {
    const failing = findFailingRead(run, finding, 'missing-sibling')
    const reads = getReads(run)
    if (failing === undefined || !reads.some(({ versions = [] }) => versions.length > 1)) return
    const losses = reads.flatMap((read) =>
      getLocalWrites(read)
        .filter((write) => isLost(write, read.versions ?? []))
        .map((write) => ({ read, write })),
    )
    if (
      !losses.every(({ read, write }) =>
        read.earlierWrites.some((other) => other.entryId === write.entryId && returnsWrite(read, other)),
      )
    )
      return
    for (const { read, write } of losses)
      if (read === failing)
        yield cite(
          [write.operation, read.operation],
          `${formatRead(read)} The node had also acknowledged ${formatVersion(write)}, a separate write of the same value.`,
        )
  },
}
