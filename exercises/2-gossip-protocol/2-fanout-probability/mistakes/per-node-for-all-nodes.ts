import type { Mistake } from '#checks'
import { computeSingleSenderMiss } from '#theory'
import { detectWrongFormula } from '../checks/fanout-results.ts'

export const usesClusterMissProbability: Mistake = {
  slug: 'per-node-for-all-nodes',
  title: 'Cluster-wide instead of per-node miss probability',
  cause:
    'The independent model uses the probability of missing one given node. Your program uses the probability of missing at least one node, so its fanout is too large.',
  fix: 'Compare (1 - K/(N - 1))^R directly with 1 - target_prob. Reserve the cluster-wide miss probability for the epidemic model.',
  *evidence(run) {
    yield* detectWrongFormula(
      run,
      '1 − (1 − miss)^(N − 1), the probability of missing any node',
      (params, fanout) =>
        -Math.expm1((params.nodes - 1) * Math.log1p(-computeSingleSenderMiss(params, fanout))),
    )
    yield* detectWrongFormula(
      run,
      '(N − 1) × miss, the union bound on missing any node',
      (params, fanout) => (params.nodes - 1) * computeSingleSenderMiss(params, fanout),
    )
  },
}
