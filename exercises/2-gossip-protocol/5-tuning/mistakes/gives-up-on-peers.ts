import type { Mistake } from '#checks'
import { detectEvictedPeers } from '#mistakes'

export const givesUpOnPeers: Mistake = {
  slug: 'gives-up-on-peers',
  title: 'Who did not answer is struck off for good',
  cause:
    'A peer that left a request without an answer is taken for dead and never drawn again. It was behind the partition, and so was this node for it; when that heals, each side has struck off the other.',
  fix: 'Ask again later, however often a peer was silent: to ask a dead one costs a message, and a peer that is back may be waiting to be asked.',
  evidence: detectEvictedPeers,
}
