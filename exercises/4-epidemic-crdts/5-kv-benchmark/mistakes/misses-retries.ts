import type { Mistake } from '#checks'
import { createDistinctSendCounter, detectMiscount } from '../checks/miscounts.ts'

export const missesRetries: Mistake = {
  slug: 'misses-retries',
  title: 'Retries are not counted',
  cause:
    'The node leaves retries out of its message count, so it underreports its traffic on a lossy network.',
  fix: 'Increment the counter inside the retry loop, each time you call node.send or node.rpc.',
  ...detectMiscount('total_gossip_msgs', (run) => ({
    'messages it sent, excluding retransmissions': createDistinctSendCounter(run, ({ dest, body }) =>
      JSON.stringify([dest, { ...body, msg_id: undefined }]),
    ),
  })),
}
