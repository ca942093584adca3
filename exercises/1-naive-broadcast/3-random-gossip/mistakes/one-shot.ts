import type { Mistake } from '#checks'
import { detectNoRetransmission } from '#mistakes'

export const gossipsOnlyOnce: Mistake = {
  slug: 'one-shot',
  title: 'Each value is gossiped only once',
  cause:
    'A node forwards a value only when it first learns it. After one lost message or unlucky peer selection, another node can miss it permanently.',
  fix: 'Gossip on a timer: every 200 ms, send the known values to newly selected neighbors, even if nothing is new.',
  evidence: detectNoRetransmission,
}
