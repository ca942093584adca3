import type { Mistake } from '#checks'
import { detectNoForwarding, hasServerMessages } from '#mistakes'

export const noGossip: Mistake = {
  slug: 'no-gossip',
  title: 'No replication',
  cause: "Writes are stored locally and never sent to peers. Clients don't call kv_merge for you.",
  fix: 'Periodically send the store to a random peer: node.every(200, …).',
  supersedes: ['merged-not-gossiped', 'sent-once'],
  evidence: (run) =>
    detectNoForwarding(run, {
      writeType: 'write',
      valueField: 'value',
      readType: 'kv_read',
      valuesField: '',
    }),
  isRefutedBy: hasServerMessages,
}
