import { getStoreHistory, type Mistake } from '#checks'
import { detectMiscount } from '../checks/cost-reports.ts'
import { getWrites } from '../checks/writes.ts'

export const replicatedKeysNotCounted: Mistake = {
  slug: 'own-keys-only',
  title: 'Replicated keys are not counted',
  cause: 'The node leaves keys received from peers out of keys_stored.',
  fix: 'Report the size of the whole store, including entries from other nodes.',
  evidence(run) {
    if (getStoreHistory(run).observedKeys.length === 0) return undefined
    const countLocalKeys = (node: string, eventId: number) => {
      const writes = getWrites(run).filter((write) => write.node === node && write.received.id < eventId)
      return new Set(writes.map(({ key }) => key)).size
    }
    return detectMiscount(run, 'keys_stored', countLocalKeys, 'counted only locally written keys')
  },
}
