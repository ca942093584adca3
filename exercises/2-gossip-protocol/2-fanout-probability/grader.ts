import type { Check, Grader, Mistake } from '#checks'
import { checkEpidemicFanouts, checkIndependentFanouts } from './checks/calculations.ts'
import { checkReplyShapes, replySchemas } from './checks/reply-shapes.ts'
import { checkResultsVary, checkSimulations } from './checks/simulations.ts'
import { checkTrialCount } from './checks/trial-count.ts'
import { countsFailedTrialsInAverage } from './mistakes/counts-failed-trials-in-average.ts'
import { floatDrift } from './mistakes/float-drift.ts'
import { nInsteadOfNMinus1 } from './mistakes/n-instead-of-n-minus-1.ts'
import { offByOneK } from './mistakes/off-by-one-k.ts'
import { usesClusterMissProbability } from './mistakes/per-node-for-all-nodes.ts'
import { simulatesForwardOnce } from './mistakes/simulates-forward-once.ts'
import { contract, scenarios, standardExamples } from './scenarios.ts'

/**
 * The probability that one statistical test rejects a correct program. Grading runs up to 28: two for each of 13
 * parameter sets, one for the variance and one for a common divisor.
 */
const errorRate = 2e-8

const allScenarios = scenarios.map(({ name }) => name)
const withoutEpidemic = allScenarios.filter((name) => name !== 'epidemic')

const checks: Check[] = [
  {
    id: 'answers',
    name: 'Replies to every request',
    scenarios: withoutEpidemic,
    evaluate: (run) => checkReplyShapes(run, 'independent'),
  },
  {
    id: 'known',
    name: 'Solves the standard examples',
    // Only the longer run has enough replies to tell wrong formulas apart.
    scenarios: ['known', 'many'],
    evaluate: (run) => checkIndependentFanouts(run, standardExamples),
  },
  {
    id: 'fanouts',
    name: 'Finds the minimum fanout',
    scenarios: ['many'],
    evaluate: checkIndependentFanouts,
  },
  {
    id: 'edges',
    name: 'Handles one node and a target of 1',
    scenarios: ['edges'],
    evaluate: checkIndependentFanouts,
  },
  {
    id: 'close',
    name: 'Handles rounding at the boundary',
    scenarios: ['close'],
    evaluate: checkIndependentFanouts,
  },
  // Runs before the comparison with theory, which would misreport a reused seed as a wrong model.
  {
    id: 'anew',
    name: 'Simulations use fresh randomness',
    scenarios: ['simulations'],
    evaluate: checkResultsVary,
  },
  {
    id: 'simulations',
    name: 'Simulations match the theory',
    scenarios: ['simulations'],
    evaluate: (run) => checkSimulations(run, errorRate),
  },
  {
    id: 'trials',
    name: 'Runs the requested number of trials',
    scenarios: ['simulations'],
    // Shrinking would reduce the sample size.
    shrinkable: false,
    evaluate: (run) => checkTrialCount(run, errorRate),
  },
  {
    id: 'epidemic',
    name: 'Solves the epidemic model',
    gold: true,
    scenarios: ['epidemic'],
    evaluate(run) {
      const finding = checkReplyShapes(run, 'epidemic')
      return finding.kind === 'fails' ? finding : checkEpidemicFanouts(run)
    },
  },
]

const mistakes: Mistake[] = [
  nInsteadOfNMinus1,
  offByOneK,
  usesClusterMissProbability,
  floatDrift,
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
}

export default grader
