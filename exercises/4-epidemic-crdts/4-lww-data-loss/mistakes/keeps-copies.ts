import { findVersionedWrites, formatTime, type Mistake } from '#checks'
import { isClient } from '#trace'
import { versionText } from '../checks/version-words.ts'

export const keepsCopies: Mistake = {
  slug: 'keeps-copies',
  title: 'One version is kept several times',
  // Copies of copies soon make a list that nothing comes back from.
  explainsCrashes: true,
  cause:
    'An exchange brings versions that the node has already. Equal vectors are not removed, since neither is the larger, and every further exchange doubles them.',
  fix: 'Of versions with equal vectors keep one.',
  /** When another node's message came, a node showed a value twice that had been written under the key only once. */
  evidence(run) {
    const writes = findVersionedWrites(run)
    for (const event of run.trace.events) {
      if (event.kind !== 'repeat') continue
      const [written, twin] = writes.filter(({ label }) => label === event.value)
      const cause = run.trace.events[event.cause ?? -1]
      if (written === undefined || twin !== undefined || cause?.kind !== 'deliver' || isClient(cause.src))
        continue
      return `At ${formatTime(event.at)}, when a message from ${cause.src} had come, ${event.node} showed ${versionText(written)} of ${JSON.stringify(written.key)} more than once. It was written once.`
    }
    return undefined
  },
}
