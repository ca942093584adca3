import type { CoverageGoal, Scenario } from '#checks'
import { buildScriptPlan, type Rng, randInt, toShuffled } from '#scenarios'
import { findSingleSenderFanout, meetsTargetExactly } from '#theory'
import type { Body, Contract } from '#trace'
import { findCalculations } from './checks/fanout-requests.ts'
import { computeSuccessProbability } from './checks/simulations.ts'
import {
  calcRequest,
  generateEpidemicCases,
  generateExactCases,
  generateNearBoundaryCases,
  generateTypicalCases,
  simulateRequest,
} from './scenarios/cases.ts'

export const contract: Contract = {
  calc_fanout: { nodes: 'number', target_prob: 'number', rounds: 'number', 'model?': 'string' },
  simulate_gossip: { nodes: 'number', fanout: 'number', rounds: 'number', trials: 'number' },
}

export const standardExamples: Body[] = [
  calcRequest({ nodes: 5, target: 0.99, rounds: 5 }),
  calcRequest({ nodes: 25, target: 0.99, rounds: 5 }),
  calcRequest({ nodes: 25, target: 0.99, rounds: 5 }, 'independent'),
  calcRequest({ nodes: 10, target: 0.99, rounds: 5 }),
  calcRequest({ nodes: 25, target: 0.99, rounds: 10 }),
]

const edgeCases: Body[] = [
  calcRequest({ nodes: 1, target: 0.99, rounds: 5 }),
  calcRequest({ nodes: 1, target: 1, rounds: 1 }),
  calcRequest({ nodes: 2, target: 0.5, rounds: 1 }),
  calcRequest({ nodes: 25, target: 1, rounds: 5 }),
  // With fanout 23, the miss probability is positive but underflows to 0.
  calcRequest({ nodes: 25, target: 1, rounds: 1000 }),
  calcRequest({ nodes: 1000, target: 0.999, rounds: 1 }),
]

/**
 * Repeats small requests so that slow programs don't time out. In the first two groups many trials fail, which exposes
 * an average that includes failures. The first group is also large enough to test the variance.
 */
const repeatedSimulations: Body[] = [
  ...repeat(40, simulateRequest({ nodes: 5, fanout: 1, rounds: 4, trials: 100 })),
  ...repeat(6, simulateRequest({ nodes: 8, fanout: 1, rounds: 6, trials: 200 })),
  ...repeat(3, simulateRequest({ nodes: 25, fanout: 2, rounds: 5, trials: 100 })),
  ...repeat(3, simulateRequest({ nodes: 25, fanout: 3, rounds: 4, trials: 100 })),
  ...repeat(2, simulateRequest({ nodes: 25, fanout: 3, rounds: 5, trials: 100 })),
]

/** The fanout covers every peer, so there's no randomness. */
const deterministicSimulations: Body[] = [
  simulateRequest({ nodes: 2, fanout: 1, rounds: 1, trials: 20 }),
  simulateRequest({ nodes: 6, fanout: 5, rounds: 3, trials: 20 }),
]

function buildPlan(requests: Body[]) {
  return buildScriptPlan(
    requests.map((request) => ({ request })),
    { contract },
  )
}

function repeat(times: number, request: Body): Body[] {
  return Array.from({ length: times }, () => request)
}

/** Retries until success is likely enough for the average number of rounds to be defined. */
function randomSimulation(rng: Rng): Body {
  const params = {
    nodes: randInt(rng, 4, 15),
    fanout: randInt(rng, 1, 3),
    rounds: randInt(rng, 2, 6),
    trials: 100,
  }
  return computeSuccessProbability(params) > 0.3 ? simulateRequest(params) : randomSimulation(rng)
}

const exactTargetGoal: CoverageGoal = {
  name: 'a target is met exactly',
  isMet: (run) =>
    findCalculations(run, 'independent').some(({ params }) =>
      meetsTargetExactly(params, findSingleSenderFanout(params, params.target), params.target),
    ),
}

export const scenarios: Scenario[] = [
  {
    name: 'known',
    title: 'One node computes fanouts for the standard examples.',
    seeds: 1,
    plan: () => buildPlan(standardExamples),
  },
  {
    name: 'edges',
    title: 'One node computes fanouts for edge cases.',
    seeds: 1,
    plan: (rng) => buildPlan(toShuffled(rng, edgeCases)),
  },
  {
    name: 'many',
    title: 'One node computes the standard examples and 60 fanouts for clusters of various sizes.',
    seeds: 2,
    plan: (rng) => {
      const cases = generateTypicalCases(rng, 60)
      return buildPlan([...standardExamples, ...cases.map((params) => calcRequest(params))])
    },
  },
  {
    name: 'close',
    title: 'One node computes fanouts where the target is met exactly, barely met or barely missed.',
    seeds: 2,
    plan(rng) {
      const cases = toShuffled(rng, [...generateExactCases(rng, 40), ...generateNearBoundaryCases(rng, 20)])
      return buildPlan(cases.map((params) => calcRequest(params)))
    },
    coverageGoals: [exactTargetGoal],
  },
  {
    name: 'simulations',
    title: 'One node runs repeated gossip simulations.',
    seeds: 1,
    plan(rng) {
      const randomSimulations = Array.from({ length: 4 }, () => randomSimulation(rng))
      return buildPlan(
        toShuffled(rng, [...repeatedSimulations, ...deterministicSimulations, ...randomSimulations]),
      )
    },
  },
  {
    name: 'epidemic',
    title: 'One node computes the fanout that an epidemic needs to reach every node.',
    seeds: 1,
    plan(rng) {
      const requests: Body[] = [
        calcRequest({ nodes: 25, target: 0.99, rounds: 5 }, 'epidemic'),
        calcRequest({ nodes: 25, target: 0.99, rounds: 10 }, 'epidemic'),
        calcRequest({ nodes: 1, target: 0.99, rounds: 1 }, 'epidemic'),
        calcRequest({ nodes: 25, target: 1, rounds: 5 }, 'epidemic'),
        ...generateEpidemicCases(rng, 16).map((params) => calcRequest(params, 'epidemic')),
      ]
      return buildPlan(toShuffled(rng, requests))
    },
  },
]
