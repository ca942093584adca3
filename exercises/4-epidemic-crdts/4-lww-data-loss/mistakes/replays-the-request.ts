import { cite, getVectorEntry, type Mistake } from '#checks'
import { formatRead } from '../checks/reads.ts'
import { findFailingRead } from './failure.ts'

export const forwardsRequestInsteadOfVersion: Mistake = {
  slug: 'replays-the-request',
  title: 'Request forwarded instead of the version',
  cause:
    "The node forwards the client's vv_write. Each peer treats the sender as a client and assigns a new vector, so one write becomes several versions.",
  fix: 'Assign the vector once, on the node that receives the request. Send peers the resulting version, including its vector, in a separate message type.',
  *evidence(run, finding) {
    const read = findFailingRead(run, finding, 'vector-changed')
    if (read === undefined) return
    for (const { event, deliveries } of run.index.serverMessages) {
      const { src, body } = event
      if (body.type !== 'vv_write' || body.key !== read.key || deliveries.length === 0) continue
      if (read.versions?.some(({ vc }) => getVectorEntry(vc, src) > 0))
        yield cite(
          [event, read.operation],
          `${src} sent a "vv_write" to ${event.dest}. ${formatRead(read)} A vector counts ${src} as a client.`,
        )
    }
  },
}
