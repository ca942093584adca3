import type { Mistake } from '#checks'
import { detectNoRetransmission } from '#mistakes'

export const oneShot: Mistake = {
  slug: 'one-shot',
  title: 'Each value is told once',
  cause:
    'A node passes a value on when it learns it and never again. One lost message, or one unlucky draw, and a node goes without it for good.',
  fix: 'Gossip on a timer: every 200 ms send what you know to newly drawn neighbours, whether or not something new has come.',
  evidence: detectNoRetransmission,
}
