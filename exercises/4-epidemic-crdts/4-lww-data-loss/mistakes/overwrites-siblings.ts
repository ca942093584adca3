import { dominates, formatTime, getConflictMode, type Mistake } from '#checks'
import { writeOf } from '../checks/version-reads.ts'
import { versionText } from '../checks/version-words.ts'
import { birthsIn } from '../checks/writes-read-back.ts'

export const overwritesSiblings: Mistake = {
  slug: 'overwrites-siblings',
  title: 'A write removes siblings that its client had not read',
  cause: 'In vv mode a write replaces whatever the node holds, its context notwithstanding.',
  fix: 'Put the new version beside the old ones, and remove those alone whose vectors it covers.',
  /**
   * A client's write made its node drop what that client had not read. It did so each time: after a write its node shows
   * that write alone, whatever it had taken before.
   */
  evidence(run) {
    if (getConflictMode(run) === 'lww') return undefined
    const births = birthsIn(run).flatMap(({ written, before, reading, shown }) => {
      const unread = before.find(({ vc }) => !dominates(written.vc, vc))
      return unread === undefined ? [] : [{ written, unread, reading, shown }]
    })
    const [first] = births
    const isAlone = births.every(
      ({ written, shown }) => shown.length === 1 && shown.every((one) => writeOf(one, [written])),
    )
    if (first === undefined || births.length < enough || !isAlone) return undefined
    const { written, unread, reading } = first
    const { client, node } = written.operation
    return `At ${formatTime(written.arrival.at)} ${client} wrote ${versionText(written)} at ${node}. Read at ${formatTime(reading.arrival.at)}, ${node} showed that alone: ${versionText(unread)} was gone, which ${client} had not read. It was so after every such write.`
  },
}

/** So often, at least; once may have another cause. */
const enough = 2
