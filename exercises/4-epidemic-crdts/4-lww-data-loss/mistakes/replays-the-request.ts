import { formatTime, getVectorEntry, type Mistake } from '#checks'
import { readingsOf, readingText } from '../checks/version-reads.ts'
import { consequencesOfWrongVectors } from '../checks/wrong-vectors.ts'

export const replaysTheRequest: Mistake = {
  slug: 'replays-the-request',
  title: 'Nodes send each other the request, and not the version',
  cause:
    "A node passes the client's vv_write on to the others. To them it comes from a node, so each makes a vector of its own for it, and one write becomes several versions.",
  fix: 'Make the vector once, at the node that the client asked. Send the others the finished version, vector and all, in a message of your own type.',
  supersedes: [...consequencesOfWrongVectors, 'keyed-by-node', 'reused-dot', 'arrival-order-wins'],
  /** Nodes hand on the client's request, and who gets it numbers it as a write of the node that sent it. */
  evidence(run) {
    const handed = run.index.serverMessages.find(
      ({ event, deliveries }) => event.body.type === 'vv_write' && deliveries.length > 0,
    )
    if (handed === undefined) return undefined
    const { src, dest, at } = handed.event
    const reading = readingsOf(run).find(
      ({ node, shown = [] }) => node === dest && shown.some(({ vc }) => getVectorEntry(vc, src) > 0),
    )
    return (
      reading &&
      `At ${formatTime(at)} ${src} sent ${dest} a "vv_write" of its own. ${readingText(reading)}: there ${src} counts, as if it were a client.`
    )
  },
}
