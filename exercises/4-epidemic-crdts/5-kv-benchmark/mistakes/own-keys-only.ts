import type { Mistake } from '#checks'
import { detectMiscount } from '../checks/miscounts.ts'
import { getWrites } from '../checks/writes.ts'

export const replicatedKeysNotCounted: Mistake = {
  slug: 'own-keys-only',
  title: 'Replicated keys are not counted',
  cause: 'The node leaves keys received from peers out of keys_stored.',
  fix: 'Report the size of the whole store, including entries from other nodes.',
  ...detectMiscount('keys_stored', (run) => ({
    'keys that its own clients wrote'(node, eventId) {
      const writes = getWrites(run).filter((write) => write.node === node && write.received.id < eventId)
      return new Set(writes.map(({ key }) => key)).size
    },
  })),
}
