import { cite, findTriggeringSender, formatTime, formatValue, type Mistake } from '#checks'
import { isClient } from '#trace'
import { formatVersion, getWrites } from '../checks/writes.ts'

export const duplicateVersions: Mistake = {
  slug: 'keeps-copies',
  title: 'Duplicate versions',
  // The array grows exponentially, so the program can hang or run out of memory.
  explainsCrashes: true,
  cause:
    'Gossip delivers versions that the node already has. The node keeps both copies because neither is strictly newer, so the number of copies doubles with every exchange.',
  fix: 'If two versions have equal vectors, keep just one of them.',
  *evidence(run, finding) {
    if (finding !== undefined && finding.reason !== 'duplicate-version') return
    const writes = getWrites(run)
    for (const event of run.trace.events) {
      if (event.kind !== 'repeat') continue
      const [write, duplicate] = writes.filter(({ entryId }) => entryId === event.value)
      const sender = findTriggeringSender(run, event)
      if (write === undefined || duplicate !== undefined || sender === undefined || isClient(sender)) continue
      yield cite(
        [event],
        `At ${formatTime(event.at)}, after a message from ${sender}, ${event.node} had several copies of ${formatVersion(write)} for ${formatValue(write.key)}. It was written only once.`,
      )
    }
  },
}
