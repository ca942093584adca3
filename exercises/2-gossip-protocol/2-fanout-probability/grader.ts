import type { Check, Grader, Mistake } from '#checks'
import { checkEpidemicFanouts, checkIndependentFanouts } from './checks/calculations.ts'
import { checkReplyShapes } from './checks/reply-shapes.ts'
import { checkResultsVary, checkSimulations } from './checks/simulations.ts'
import { checkTrialCount } from './checks/trial-count.ts'
import { countsFailedTrialsInAverage } from './mistakes/counts-failed-trials-in-average.ts'
import { floatDrift } from './mistakes/float-drift.ts'
import { nInsteadOfNMinus1 } from './mistakes/n-instead-of-n-minus-1.ts'
import { offByOneK } from './mistakes/off-by-one-k.ts'
import { perNodeForAllNodes } from './mistakes/per-node-for-all-nodes.ts'
import { simulatesForwardOnce } from './mistakes/simulates-forward-once.ts'
import { strictTarget } from './mistakes/strict-target.ts'
import { contract, scenarios } from './scenarios.ts'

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
    name: 'Known questions come out right',
    scenarios: ['known'],
    evaluate: checkIndependentFanouts,
  },
  {
    id: 'fanouts',
    name: 'The fanout is the smallest',
    scenarios: ['many'],
    evaluate: checkIndependentFanouts,
  },
  {
    id: 'edges',
    name: 'One node, and a target of 1',
    scenarios: ['edges'],
    evaluate: checkIndependentFanouts,
  },
  {
    id: 'close',
    name: 'A target met exactly is met',
    scenarios: ['close'],
    evaluate: checkIndependentFanouts,
  },
  // Runs before the comparison with theory, which would misreport a reused seed as a wrong model.
  {
    id: 'anew',
    name: 'Every simulation throws new dice',
    scenarios: ['simulations'],
    evaluate: checkResultsVary,
  },
  {
    id: 'simulations',
    name: 'Simulations agree with the theory',
    scenarios: ['simulations'],
    evaluate: (run) => checkSimulations(run, errorRate),
  },
  {
    id: 'trials',
    name: 'All trials are made',
    scenarios: ['simulations'],
    // Shrinking would reduce the sample size.
    shrinkable: false,
    evaluate: (run) => checkTrialCount(run, errorRate),
  },
  {
    id: 'epidemic',
    name: 'The fanout that reaches everybody',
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
  perNodeForAllNodes,
  floatDrift,
  strictTarget,
  simulatesForwardOnce,
  countsFailedTrialsInAverage,
]

const grader: Grader = {
  contract,
  featuredScenario: 'known',
  writeType: 'broadcast',
  scenarios,
  checks,
  mistakes,
}

export default grader
