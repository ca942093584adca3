import type { Mistake } from '#checks'
import { detectNoRetransmission } from '#mistakes'

export const gossipsOnlyOnce: Mistake = {
  slug: 'one-shot',
  title: 'Each value is gossiped only once',
  cause:
    'The node forwards each value once and never resends it. A lost message or an unlucky choice of peers can leave another node without the value forever.',
  fix: 'Gossip on a timer: every 200 ms, send the known values to newly selected neighbors, even if nothing is new.',
  evidence: (run) => detectNoRetransmission(run),
}
