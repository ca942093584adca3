import type { Mistake } from '#checks'
import { computeSingleSenderMiss } from '#theory'
import { answersBy } from '../checks/answered-fanouts.ts'
import type { Calculation } from '../checks/fanout-requests.ts'
import { smallest } from '../checks/smallest-fanout.ts'

export const perNodeForAllNodes: Mistake = {
  slug: 'per-node-for-all-nodes',
  title: 'One node and all nodes are mixed up',
  cause:
    'The independent model asks whether one given node is missed. The program asks whether any is, and needs a larger fanout for that.',
  fix: 'Compare (1 - K/(N - 1))^R itself with 1 - target_prob. Whether anybody is missed is what the epidemic model asks, and there everybody who knows helps.',
  /** The fanouts are those with which the one node misses none of the others. */
  evidence(run) {
    const none = (question: Calculation) => (fanout: number) =>
      -Math.expm1((question.nodes - 1) * Math.log1p(-computeSingleSenderMiss(question, fanout)))
    const sum = (question: Calculation) => (fanout: number) =>
      (question.nodes - 1) * computeSingleSenderMiss(question, fanout)
    return (
      answersBy(run, '1 − (1 − miss)^(N − 1), the chance to miss any of the others,', (question) =>
        smallest(question, none(question)),
      ) ??
      answersBy(run, '(N − 1) × miss, the most that the chance to miss any can be,', (question) =>
        smallest(question, sum(question)),
      )
    )
  },
}
