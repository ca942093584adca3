import type { Mistake } from '#checks'
import { detectEvictedPeers } from '#mistakes'

export const evictsPeersPermanently: Mistake = {
  slug: 'gives-up-on-peers',
  title: 'Unresponsive peers are evicted permanently',
  reasons: ['value-missing'],
  cause:
    'The node permanently stops contacting a peer that fails to reply. During a partition, each side evicts the other, so they never reconnect.',
  fix: 'Keep retrying unresponsive peers. A retry costs one message, and the peer may be reachable again.',
  evidence: detectEvictedPeers,
}
