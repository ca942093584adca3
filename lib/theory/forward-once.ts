import { fillHypergeometricPmf } from './exact/hypergeometric.ts'

/** Fault-free gossip in which each node forwards a new value once, to at most `fanout` distinct random peers. */
type ForwardOnceParams = {
  nodes: number
  fanout: number
  /** Whether a node excludes the peer that sent it the value. A node never picks itself. */
  excludesSource: boolean
}

/**
 * Entry i is the exact probability that the value reaches i nodes, including the origin.
 *
 * Senders pick peers independently, so we can process them one at a time regardless of message timing. With i nodes
 * reached, the next sender picks k of a candidates, where a = nodes − 2 if it excludes its source and nodes − 1
 * otherwise. All unreached nodes are candidates, so the number newly reached, x, is hypergeometric:
 *
 *   P(x) = C(nodes − i, x) · C(a − (nodes − i), k − x) ÷ C(a, k),  k = min(fanout, a)
 *
 * This gives a Markov chain that ends when all i nodes have sent. All terms are positive, so small probabilities
 * stay precise. Takes O(nodes² · fanout) time.
 */
export function computeReachDistribution({ nodes, fanout, excludesSource }: ForwardOnceParams): number[] {
  const reach = new Array<number>(nodes + 1).fill(0)
  // current[i] is the probability that i nodes have been reached so far.
  let current = new Array<number>(nodes + 1).fill(0)
  current[1] = 1
  for (let sent = 0; sent < nodes; sent++) {
    // If i = sent, no senders remain.
    reach[sent] = current[sent] ?? 0
    const candidates = Math.max(0, excludesSource && sent > 0 ? nodes - 2 : nodes - 1)
    const next = new Array<number>(nodes + 1).fill(0)
    for (let i = sent + 1; i <= nodes; i++) {
      const p = current[i] ?? 0
      if (p === 0) continue
      const missed = nodes - i
      const drawn = Math.min(fanout, candidates)
      const pmf = new Float64Array(Math.min(missed, drawn) + 1)
      fillHypergeometricPmf(pmf, missed, drawn, candidates)
      for (const [x, probability] of pmf.entries()) next[i + x] = (next[i + x] ?? 0) + p * probability
    }
    current = next
  }
  reach[nodes] = current[nodes] ?? 0
  return reach
}
