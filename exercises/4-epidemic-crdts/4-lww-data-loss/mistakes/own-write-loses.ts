import { formatTime, getConflictMode, type Mistake } from '#checks'
import { unshownWrites } from '../checks/shown-writes.ts'
import { versionText } from '../checks/version-words.ts'

export const ownWriteLoses: Mistake = {
  slug: 'own-write-loses',
  title: 'A write loses at its own node, because of the clock',
  cause:
    'In lww mode a client’s write is compared by its clock with what the node holds, like what other nodes send. Where the node’s clock is behind, the write is gone before the client has its answer.',
  fix: 'In lww mode let a write replace what its node holds, whatever the clocks say, and compare clocks only when another node’s versions are merged. Its vector is made and remembered as before.',
  /** In lww mode a node goes on showing a version of a later clock when a client writes, and no other. */
  evidence(run) {
    if (getConflictMode(run) === 'vv') return undefined
    const lost = unshownWrites(run).map(({ written, held }) => ({ written, kept: held[0] }))
    const [first] = lost
    if (first?.kept === undefined || !lost.every(({ written, kept }) => kept && kept.clock > written.clock))
      return undefined
    const { written, kept } = first
    const { client, node } = written.operation
    return `${client} wrote ${versionText(written)} at ${node}, whose clock stood at ${formatTime(written.clock)} then, and was told that it worked. ${node} never showed it but went on showing ${versionText(kept)}, which ${kept.operation.node} had taken when its own clock stood at ${formatTime(kept.clock)}.`
  },
}
