import type { GossipParams } from '../exact/gossip-params.ts'

/**
 * The probability that uninformed nodes escape infection by one sender. For N nodes, fanout K and loss p, let
 * M = N − 1 and a = K(1 − p) ÷ M:
 *
 *   q1 = 1 − a                                       one node escapes
 *   q2 = 1 − 2a + (1 − p)² · K(K − 1) ÷ (M(M − 1))   two nodes both escape
 *
 * After m senders, w uninformed nodes become w', with E[w'] = w · q1^m and E[w'(w' − 1)] = w(w − 1) · q2^m.
 * `logSingle` is ln q1. `logPairRatio` is ln(q2 ÷ q1²); to avoid cancellation, it's computed from
 * q2 − q1² = −(1 − p)² · K(M − K) ÷ (M²(M − 1)).
 */
export type EscapeProbabilities = { logSingle: number; logPairRatio: number }

export function computeEscapeProbabilities({ nodes, fanout, loss }: GossipParams): EscapeProbabilities {
  const peers = nodes - 1
  const pHit = (fanout * (1 - loss)) / peers
  const difference = (-((1 - loss) ** 2) * fanout * (peers - fanout)) / (peers ** 2 * (peers - 1))
  // If a sender skips only one peer, q2 is 0, and rounding can make it negative.
  const pairExcess = Math.max(Number.EPSILON - 1, difference / (1 - pHit) ** 2)
  return { logSingle: Math.log1p(-pHit), logPairRatio: Math.log1p(pairExcess) }
}
