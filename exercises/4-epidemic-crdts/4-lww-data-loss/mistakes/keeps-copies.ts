import { findTriggeringSender, formatTime, formatValue, type Mistake } from '#checks'
import { isClient } from '#trace'
import { formatVersion, getWrites } from '../checks/writes.ts'

export const duplicateVersions: Mistake = {
  slug: 'keeps-copies',
  title: 'Duplicate versions',
  // The array grows exponentially, so the program can hang or run out of memory.
  explainsCrashes: true,
  cause:
    'Gossip delivers versions that the node already has. Neither of two equal vectors is strictly newer, so both stay, and every exchange doubles them.',
  fix: 'Keep only one version per vector.',
  evidence(run) {
    const writes = getWrites(run)
    for (const event of run.trace.events) {
      if (event.kind !== 'repeat') continue
      const [write, duplicate] = writes.filter(({ entryId }) => entryId === event.value)
      const sender = findTriggeringSender(run, event)
      if (write === undefined || duplicate !== undefined || sender === undefined || isClient(sender)) continue
      return `At ${formatTime(event.at)}, after a message from ${sender}, ${event.node} had several copies of ${formatVersion(write)} for ${formatValue(write.key)}. It was written only once.`
    }
    return undefined
  },
}
