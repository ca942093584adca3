import type { CoverageGoal, Scenario } from '#checks'
import { buildScriptPlan, type Rng, randInt, toShuffled } from '#scenarios'
import { findSingleSenderFanout, meetsTargetExactly } from '#theory'
import type { Body, Contract } from '#trace'
import { calculationsIn } from './checks/fanout-requests.ts'
import { reachesAll } from './checks/gossip-simulated.ts'
import { calculation, epidemics, met, mixed, near, ordinary, simulation } from './scenarios/cases.ts'

export const contract: Contract = {
  calc_fanout: { nodes: 'number', target_prob: 'number', rounds: 'number', 'model?': 'string' },
  simulate_gossip: { nodes: 'number', fanout: 'number', rounds: 'number', trials: 'number' },
}

/** Questions that others have asked before. */
const known: Body[] = [
  calculation({ nodes: 5, target: 0.99, rounds: 5 }),
  calculation({ nodes: 25, target: 0.99, rounds: 5 }),
  calculation({ nodes: 25, target: 0.99, rounds: 5 }, 'independent'),
  calculation({ nodes: 10, target: 0.99, rounds: 5 }),
  calculation({ nodes: 25, target: 0.99, rounds: 10 }),
]

/** The ends of what makes sense. */
const edges: Body[] = [
  calculation({ nodes: 1, target: 0.99, rounds: 5 }),
  calculation({ nodes: 1, target: 1, rounds: 1 }),
  calculation({ nodes: 2, target: 0.5, rounds: 1 }),
  calculation({ nodes: 25, target: 1, rounds: 5 }),
  // So many rounds that the chance to miss with 23 of 24 is too small for a number, and not 0.
  calculation({ nodes: 25, target: 1, rounds: 1000 }),
  calculation({ nodes: 1000, target: 0.999, rounds: 1 }),
]

/**
 * Asked many times over instead of with many trials: no request takes a slow program long. In the first two, many trials
 * fail, and the rounds of those that do not are far from the limit, so that an average over all of them shows. The first
 * is asked so often that the answers show how they spread.
 */
const spreads: Body[] = [
  ...repeated(40, simulation({ nodes: 5, fanout: 1, rounds: 4, trials: 100 })),
  ...repeated(6, simulation({ nodes: 8, fanout: 1, rounds: 6, trials: 200 })),
  ...repeated(3, simulation({ nodes: 25, fanout: 2, rounds: 5, trials: 100 })),
  ...repeated(3, simulation({ nodes: 25, fanout: 3, rounds: 4, trials: 100 })),
  ...repeated(2, simulation({ nodes: 25, fanout: 3, rounds: 5, trials: 100 })),
]

/** There is nothing to draw. */
const certain: Body[] = [
  simulation({ nodes: 2, fanout: 1, rounds: 1, trials: 20 }),
  simulation({ nodes: 6, fanout: 5, rounds: 3, trials: 20 }),
]

function talk(requests: Body[]) {
  return buildScriptPlan(
    requests.map((request) => ({ request })),
    { contract },
  )
}

function repeated(times: number, request: Body): Body[] {
  return Array.from({ length: times }, () => request)
}

/** With so many trials that some deliver to all, so that there is an average: without one the dice are thrown again. */
function anySpread(random: Rng): Body {
  const question = {
    nodes: randInt(random, 4, 15),
    fanout: randInt(random, 1, 3),
    rounds: randInt(random, 2, 6),
    trials: 100,
  }
  return reachesAll(question) > 0.3 ? simulation(question) : anySpread(random)
}

const isMetExactly: CoverageGoal = {
  name: 'a target is met exactly',
  isMet: (run) =>
    calculationsIn(run, 'independent').some(({ question }) =>
      meetsTargetExactly(question, findSingleSenderFanout(question, question.target), question.target),
    ),
}

export const scenarios: Scenario[] = [
  {
    name: 'known',
    title: 'One node, asked what has been asked before.',
    seeds: 1,
    plan: () => talk(known),
  },
  {
    name: 'edges',
    title: 'One node, asked for the ends of what makes sense.',
    seeds: 1,
    plan: (random) => talk(toShuffled(random, edges)),
  },
  {
    name: 'many',
    title: 'One node, asked for sixty fanouts of all sizes.',
    seeds: 2,
    plan: (random) => {
      const questions = ordinary(random, 60)
      return talk(questions.map((question) => calculation(question)))
    },
  },
  {
    name: 'close',
    title: 'One node, asked for fanouts that meet their target exactly, or by a hair, or miss it by one.',
    seeds: 2,
    plan(random) {
      const questions = mixed(random, met(random, 40), near(random, 20))
      return talk(questions.map((question) => calculation(question)))
    },
    coverageGoals: [isMetExactly],
  },
  {
    name: 'simulations',
    title: 'One node, asked to simulate gossip, and to do so again.',
    seeds: 1,
    plan(random) {
      const random4 = Array.from({ length: 4 }, () => anySpread(random))
      return talk(mixed(random, spreads, certain, random4))
    },
  },
  {
    name: 'epidemic',
    title: 'One node, asked for the fanout with which an epidemic reaches everybody.',
    seeds: 1,
    plan(random) {
      const some: Body[] = [
        calculation({ nodes: 25, target: 0.99, rounds: 5 }, 'epidemic'),
        calculation({ nodes: 25, target: 0.99, rounds: 10 }, 'epidemic'),
        calculation({ nodes: 1, target: 0.99, rounds: 1 }, 'epidemic'),
        calculation({ nodes: 25, target: 1, rounds: 5 }, 'epidemic'),
        ...epidemics(random, 16).map((question) => calculation(question, 'epidemic')),
      ]
      return talk(toShuffled(random, some))
    },
  },
]
