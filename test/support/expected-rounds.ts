import { fillBinomialPmf } from '../../lib/theory/exact/binomial.ts'
import { buildTransitionMatrix } from '../../lib/theory/exact/transition-matrix.ts'
import { UninformedDistribution } from '../../lib/theory/exact/uninformed-distribution.ts'

export type ExchangeMode = 'push' | 'pull' | 'push-pull'

/**
 * The exact expected number of synchronous rounds to inform all nodes, with a fanout of 1 and no loss.
 *
 * If E(w) is the expected number of rounds remaining with w uninformed nodes, then E(0) = 0 and
 * E(w) = (1 + Σ_{u < w} P(w → u) · E(u)) ÷ (1 − P(w → w)).
 */
export function computeExpectedRounds(nodes: number, mode: ExchangeMode): number {
  const expected = new Float64Array(nodes)
  const params = { nodes, fanout: 1, loss: 0, crashed: 0 }
  if (nodes === 1) return 0
  const distribution = new UninformedDistribution(
    nodes - 1,
    buildTransitionMatrix(params, 0, nodes - 1),
    pruneThreshold,
  )
  const transitions = new Float64Array(nodes)
  for (let w = 1; w < nodes; w++) {
    fillTransitions(transitions, distribution, w, nodes, mode)
    let [pProgress, remainingRounds] = [0, 0]
    for (let u = 0; u < w; u++) {
      pProgress += transitions[u] as number
      remainingRounds += (transitions[u] as number) * (expected[u] as number)
    }
    expected[w] = (1 + remainingRounds) / pProgress
  }
  return expected[nodes - 1] as number
}

const pruneThreshold = 1e-25

/** Sets transitions[u] = P(w → u). */
function fillTransitions(
  transitions: Float64Array,
  distribution: UninformedDistribution,
  w: number,
  nodes: number,
  mode: ExchangeMode,
): void {
  const informed = nodes - w
  const afterPush = new Float64Array(nodes)
  if (mode === 'pull') afterPush[w] = 1
  else {
    distribution.add(w, 1)
    for (let sender = 0; sender < informed; sender++) distribution.applySender()
    afterPush[0] = distribution.take(0)
    for (let u = distribution.low; u <= distribution.high; u++) afterPush[u] = distribution.take(u)
    distribution.clear()
  }
  transitions.fill(0)
  if (mode === 'push') {
    transitions.set(afterPush)
    return
  }
  // A node missed by every push stays uninformed if it pulls from another uninformed node.
  const afterPull = new Float64Array(nodes)
  const pPullFails = (w - 1) / (nodes - 1)
  for (let u = 0; u <= w; u++) {
    const probability = afterPush[u] as number
    if (probability === 0) continue
    fillBinomialPmf(afterPull, u, pPullFails, informed / (nodes - 1))
    for (let v = 0; v <= u; v++)
      transitions[v] = (transitions[v] as number) + probability * (afterPull[v] as number)
  }
}
