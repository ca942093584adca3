import type { Mistake } from '#checks'
import { detectEvictedPeers } from '#mistakes'

export const evictsPeersPermanently: Mistake = {
  slug: 'gives-up-on-peers',
  title: 'Unresponsive peers are evicted permanently',
  cause:
    'The node permanently evicts a peer that fails to reply. By the time a partition heals, each side has evicted the other.',
  fix: 'Keep trying unresponsive peers. Gossiping to a dead peer costs one message, and it is the only way to discover that the peer has recovered.',
  evidence: detectEvictedPeers,
}
