import { formatTime, getVectorEntry, type Mistake } from '#checks'
import { formatRead, getReads } from '../checks/reads.ts'
import { consequencesOfWrongVectors } from '../checks/vectors.ts'

export const forwardsRequestInsteadOfVersion: Mistake = {
  slug: 'replays-the-request',
  title: 'Request forwarded instead of the version',
  cause:
    "The node forwards the client's vv_write. Each peer treats the sender as a client and assigns a new vector, so one write becomes several versions.",
  fix: 'Assign the vector once, on the node that receives the request. Send peers the resulting version, including its vector, in a separate message type.',
  supersedes: [...consequencesOfWrongVectors, 'keyed-by-node', 'reused-dot', 'arrival-order-wins'],
  evidence(run) {
    const forwarded = run.index.serverMessages.find(
      ({ event, deliveries }) => event.body.type === 'vv_write' && deliveries.length > 0,
    )
    if (forwarded === undefined) return undefined
    const { src, dest, at } = forwarded.event
    const read = getReads(run).find(
      ({ node, versions = [] }) => node === dest && versions.some(({ vc }) => getVectorEntry(vc, src) > 0),
    )
    if (read === undefined) return undefined
    return `At ${formatTime(at)}, ${src} sent a "vv_write" to ${dest}. ${formatRead(read)} The vector counts ${src} as a client.`
  },
}
