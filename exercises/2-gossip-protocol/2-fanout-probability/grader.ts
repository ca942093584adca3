import { type Check, checkReplies, type Grader, type Mistake } from '#checks'
import { repliesCheck } from '../../shared-checks.ts'
import { checkEpidemicFanouts, checkIndependentFanouts } from './checks/calculations.ts'
import { checkResultsVary, checkSimulations } from './checks/simulations.ts'
import { debrief } from './debrief.ts'
import { countsFailedTrialsInAverage } from './mistakes/counts-failed-trials-in-average.ts'
import { nInsteadOfNMinus1 } from './mistakes/n-instead-of-n-minus-1.ts'
import { offByOneK } from './mistakes/off-by-one-k.ts'
import { usesClusterMissProbability } from './mistakes/per-node-for-all-nodes.ts'
import { simulatesForwardOnce } from './mistakes/simulates-forward-once.ts'
import { contract, problem, replySchemas, scenarios } from './scenarios.ts'

/** The probability that one statistical test rejects a correct program. Grading runs two for each of 11 parameter sets. */
const errorRate = 2e-8

const checks: Check[] = [
  repliesCheck(['known', 'many', 'simulations'], replySchemas),
  {
    id: 'fanouts',
    name: 'calc_fanout finds the smallest K with miss_prob ≤ 1 − target_prob',
    scenarios: ['known', 'many'],
    evaluate: checkIndependentFanouts,
  },
  // Runs before the comparison with theory, which would misreport a reused seed as a wrong model.
  {
    id: 'anew',
    name: 'simulate_gossip runs new random trials for every request',
    scenarios: ['simulations'],
    evaluate: checkResultsVary,
  },
  {
    id: 'simulations',
    name: 'The simulated delivery rate and rounds are right, within sampling error',
    scenarios: ['simulations'],
    evaluate: (run) => checkSimulations(run, errorRate),
  },
  {
    id: 'epidemic',
    name: 'Given model: "epidemic", calc_fanout solves gossip exactly instead',
    isStar: true,
    scenarios: ['epidemic'],
    evaluate(run) {
      const finding = checkReplies(run, replySchemas)
      return finding.kind === 'fails' ? finding : checkEpidemicFanouts(run)
    },
  },
]

const mistakes: Mistake[] = [
  nInsteadOfNMinus1,
  offByOneK,
  usesClusterMissProbability,
  simulatesForwardOnce,
  countsFailedTrialsInAverage,
]

const grader: Grader = {
  contract,
  replySchemas,
  featuredScenario: 'known',
  playground: { nodes: 1 },
  writeType: 'broadcast',
  scenarios,
  checks,
  mistakes,
  problem,
  debrief,
}

export default grader
