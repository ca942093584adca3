import type { Mistake } from '#checks'
import { createDistinctSendCounter, detectMiscount } from '../checks/cost-reports.ts'

export const missesRetries: Mistake = {
  slug: 'misses-retries',
  title: 'Retries are not counted',
  cause:
    'Only the first attempt to send a message is counted, so the store looks cheaper than it is on a lossy network.',
  fix: 'Count next to the call to node.send or node.rpc, inside the retry loop.',
  supersedes: ['constant-report'],
  evidence(run) {
    const countFirstAttempts = createDistinctSendCounter(run, ({ dest, body }) =>
      JSON.stringify([dest, { ...body, msg_id: undefined }]),
    )
    return detectMiscount(run, 'total_gossip_msgs', countFirstAttempts, 'omitted retransmissions')
  },
}
