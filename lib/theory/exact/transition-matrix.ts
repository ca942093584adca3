import { fillBinomialPmf } from './binomial.ts'
import type { GossipParams } from './gossip-params.ts'
import { fillHypergeometricPmf } from './hypergeometric.ts'

/**
 * T(w → w − x) is the probability that one sender informs x of w uninformed live nodes. For N nodes, fanout K and
 * loss p, the sender picks y uninformed nodes and x of those messages arrive:
 *
 *   T(w → w − x) = Σ_y C(w, y) · C(N − 1 − w, K − y) ÷ C(N − 1, K)  ·  C(y, x) · (1 − p)^x · p^(y − x)
 *
 * T is the same for every sender, so a round with m senders is T^m.
 *
 * `probabilities[(u − from) · width + x]` holds T(u + x → u), which keeps the transitions into u contiguous. This
 * banded typed array is the solvers' hot path, and mathjs's matrix functions, including `dot`, don't accept one.
 */
export type TransitionMatrix = { from: number; width: number; probabilities: Float64Array }

/** Covers the states `from` ≤ w ≤ `to`, omitting transitions that leave that range. */
export function buildTransitionMatrix(
  { nodes, fanout, loss }: GossipParams,
  from: number,
  to: number,
): TransitionMatrix {
  const maxHits = Math.min(fanout, to)
  const width = maxHits + 1
  const probabilities = new Float64Array((to - from + 1) * width)
  const picked = new Float64Array(width)
  const arrived = loss > 0 ? buildArrivalTable(maxHits, loss) : undefined
  for (let w = Math.max(1, from); w <= to; w++) {
    fillHypergeometricPmf(picked, w, fanout, nodes - 1)
    const bound = Math.min(maxHits, w - from)
    for (let x = 0; x <= bound; x++) {
      probabilities[(w - x - from) * width + x] =
        arrived === undefined ? (picked[x] ?? 0) : dot(picked, arrived[x])
    }
  }
  // w = 0 is an absorbing state.
  if (from === 0) probabilities[0] = 1
  return { from, width, probabilities }
}

const maxEntries = 2e7

/** Estimates the multiplications needed to build the matrix. Returns Infinity if it would use too much memory. */
export function estimateMatrixCost({ fanout, loss }: GossipParams, to: number): number {
  const width = Math.min(fanout, to) + 1
  if ((to + 1) * width > maxEntries) return Number.POSITIVE_INFINITY
  return (to + 1) * width * (loss > 0 ? width : 1)
}

/** table[x][y] is the probability that x of y messages arrive. */
function buildArrivalTable(maxHits: number, loss: number): Float64Array[] {
  const table = Array.from({ length: maxHits + 1 }, () => new Float64Array(maxHits + 1))
  const pmf = new Float64Array(maxHits + 1)
  for (let sent = 0; sent <= maxHits; sent++) {
    fillBinomialPmf(pmf, sent, 1 - loss, loss)
    for (const [arrived, row] of table.entries()) row[sent] = pmf[arrived] ?? 0
  }
  return table
}

function dot(a: Float64Array, b: Float64Array = new Float64Array(0)): number {
  let sum = 0
  for (let index = 0; index < b.length; index++) sum += (a[index] as number) * (b[index] as number)
  return sum
}
