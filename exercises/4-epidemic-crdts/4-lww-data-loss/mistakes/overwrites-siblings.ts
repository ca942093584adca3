import { dominates, type Mistake } from '#checks'
import { findReadsAfterWrites, returnsWrite } from '../checks/reads.ts'
import { formatVersion, formatWrite, isLwwMode } from '../checks/writes.ts'

export const overwritesSiblings: Mistake = {
  slug: 'overwrites-siblings',
  title: 'Write overwrites concurrent siblings',
  cause:
    "In vv mode, the node ignores a write's context and wrongly overwrites all stored versions of the key.",
  fix: 'Add the new version to the stored ones, and remove only the versions it dominates.',
  evidence(run) {
    if (isLwwMode(run)) return undefined
    const conflicts = findReadsAfterWrites(run).flatMap(({ write, previousWrites, read }) => {
      const sibling = previousWrites.find(({ vc }) => !dominates(write.vc, vc))
      return sibling === undefined ? [] : [{ write, sibling, read }]
    })
    const alwaysOverwrites = conflicts.every(
      ({ write, read }) => read.versions?.length === 1 && returnsWrite(read, write),
    )
    const [first] = conflicts
    // A single overwrite could have another cause.
    if (first === undefined || conflicts.length < 2 || !alwaysOverwrites) return undefined
    return `${formatWrite(first.write)} The next read returned only that version, without the concurrent ${formatVersion(first.sibling)}. This happened after every concurrent write.`
  },
}
