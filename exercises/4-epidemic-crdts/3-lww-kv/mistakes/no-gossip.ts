import type { Mistake } from '#checks'
import { detectNoForwarding, hasServerMessages } from '#mistakes'

export const noGossip: Mistake = {
  slug: 'no-gossip',
  title: 'No replication',
  cause:
    "The node stores writes locally but never sends them to peers. It can't rely on clients to replicate them with kv_merge.",
  fix: 'Periodically send the store to a random peer: node.every(200, …).',
  evidence: (run) =>
    detectNoForwarding(run, {
      writeType: 'write',
      valueField: 'value',
      readType: 'kv_read',
      valuesField: '',
    }),
  isRefutedBy: hasServerMessages,
}
