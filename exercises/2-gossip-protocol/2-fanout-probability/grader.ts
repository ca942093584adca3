import type { Check, Grader, Mistake } from '#checks'
import { answersFanout } from './checks/fanout-answers.ts'
import { calculatesEpidemic, calculatesIndependent } from './checks/fanout-calculated.ts'
import { simulatesAnew, simulatesAsTheory } from './checks/gossip-simulated.ts'
import { throwsAllTrials } from './checks/gossip-spread.ts'
import { countsFailedTrialsInAverage } from './mistakes/counts-failed-trials-in-average.ts'
import { floatDrift } from './mistakes/float-drift.ts'
import { nInsteadOfNMinus1 } from './mistakes/n-instead-of-n-minus-1.ts'
import { offByOneK } from './mistakes/off-by-one-k.ts'
import { perNodeForAllNodes } from './mistakes/per-node-for-all-nodes.ts'
import { simulatesForwardOnce } from './mistakes/simulates-forward-once.ts'
import { strictTarget } from './mistakes/strict-target.ts'
import { contract, scenarios } from './scenarios.ts'

/**
 * How often dice may be refused, in each of the twenty-eight comparisons that a grading makes: two for each of thirteen
 * questions, one for how the answers to the one that is asked often spread, and one for what all counts are multiples of.
 */
const falseAlarm = 2e-8

const everywhere = scenarios.map(({ name }) => name)
const withoutEpidemic = everywhere.filter((name) => name !== 'epidemic')

const checks: Check[] = [
  {
    id: 'answers',
    name: 'Every request gets its answer',
    scenarios: withoutEpidemic,
    evaluate: (run) => answersFanout(run, 'independent'),
  },
  {
    id: 'known',
    name: 'Known questions come out right',
    scenarios: ['known'],
    evaluate: calculatesIndependent,
  },
  {
    id: 'fanouts',
    name: 'The fanout is the smallest',
    scenarios: ['many'],
    evaluate: calculatesIndependent,
  },
  {
    id: 'edges',
    name: 'One node, and a target of 1',
    scenarios: ['edges'],
    evaluate: calculatesIndependent,
  },
  {
    id: 'close',
    name: 'A target met exactly is met',
    scenarios: ['close'],
    evaluate: calculatesIndependent,
  },
  // First: the same dice again and again look like wrong ones.
  {
    id: 'anew',
    name: 'Every simulation throws new dice',
    scenarios: ['simulations'],
    evaluate: simulatesAnew,
  },
  {
    id: 'simulations',
    name: 'Simulations agree with the theory',
    scenarios: ['simulations'],
    evaluate: (run) => simulatesAsTheory(run, falseAlarm),
  },
  {
    id: 'trials',
    name: 'All trials are made',
    scenarios: ['simulations'],
    // It takes many answers to tell.
    shrinkable: false,
    evaluate: (run) => throwsAllTrials(run, falseAlarm),
  },
  {
    id: 'epidemic',
    name: 'The fanout that reaches everybody',
    gold: true,
    scenarios: ['epidemic'],
    evaluate(run) {
      const answered = answersFanout(run, 'epidemic')
      return answered.kind === 'fails' ? answered : calculatesEpidemic(run)
    },
  },
]

/** In the order in which they are tried. */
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
