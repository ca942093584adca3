import type { Mistake } from '#checks'
import { detectWrongFormula } from '../checks/fanout-results.ts'

export const nInsteadOfNMinus1: Mistake = {
  slug: 'n-instead-of-n-minus-1',
  title: 'Dividing by N instead of N − 1',
  cause:
    'Your formula divides by N, the number of nodes. A node never selects itself, so it has just N − 1 peers to choose from.',
  fix: 'Divide by nodes - 1: the miss probability is (1 - K/(N - 1))^R.',
  evidence: (run) =>
    detectWrongFormula(
      run,
      '(1 − K/N)^R, with N instead of N − 1',
      ({ nodes, rounds }, fanout) => (1 - fanout / nodes) ** rounds,
    ),
}
