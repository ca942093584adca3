import { formatTime, type Mistake } from '#checks'
import { findInvisibleWrites } from '../checks/visibility.ts'
import { formatVersion, isLwwMode } from '../checks/writes.ts'

export const ownWriteLoses: Mistake = {
  slug: 'own-write-loses',
  title: 'Local write loses to a faster clock',
  cause:
    "In lww mode, the node wrongly discards a client's write when the stored version has a later timestamp. If the node's clock is behind, the write is lost before it is even acknowledged.",
  fix: "In lww mode, a client's write should always replace the stored version. Reserve timestamp comparisons for merges. Assign vectors the same way in both modes.",
  evidence(run) {
    if (!isLwwMode(run)) return undefined
    const losses = findInvisibleWrites(run).map(({ write, stored }) => ({ write, kept: stored[0] }))
    const [first] = losses
    if (first?.kept === undefined || !losses.every(({ write, kept }) => kept && kept.clock > write.clock))
      return undefined
    const { write, kept } = first
    return `${write.node} acknowledged ${formatVersion(write)} at ${formatTime(write.clock)} on its own clock, but kept ${formatVersion(kept)}, written at ${formatTime(kept.clock)} on ${kept.node}'s clock.`
  },
}
