import { check, checkReplies, defineGrader, star, subjects } from '#checks'
import { repliesAsDocumented } from '../../../shared/checks.ts'
import {
  epidemicModel,
  findsFanoutForAllNodes,
  findsMinFanout,
  independentModel,
  matchesTheory,
  repeatedSimulations,
  variesResults,
} from './checks.ts'
import { debrief } from './debrief.ts'
import { mistakes } from './mistakes.ts'
import { contract, problem, replySchemas, scenarios } from './scenarios.ts'

/**
 * A calculator on one node. In each round, a sender picks K distinct random peers. `calc_fanout` assumes that only the
 * first node sends, so `miss_prob` is (1 − K/(nodes − 1))^rounds for a given peer. In `simulate_gossip`,
 * `find_fanout` and the epidemic model, every informed node sends, and the question is whether any node is missed.
 */
export default defineGrader({
  contract,
  replySchemas,
  scenarios,
  featuredScenario: 'examples',
  checks: [
    // A program that doesn't attempt the star may reject its requests.
    repliesAsDocumented(replySchemas, { except: ['epidemic'] }),
    // Runs before the comparison with theory, which would misreport a reused seed as a wrong model.
    check('independent-trials', 'simulate_gossip runs new random trials for every request', variesResults, {
      judges: repeatedSimulations,
      only: ['simulations'],
    }),
    // Compares with the exact distribution. A correct program fails by chance less than once in a million runs.
    check(
      'simulations',
      'simulate_gossip gets the delivery rate and rounds right, apart from noise',
      matchesTheory,
      { judges: subjects.replies('simulate_gossip'), only: ['simulations', 'many-trials'] },
    ),
    // Comes after the simulation checks, because a wrong simulation would be the root cause.
    check(
      'all-nodes',
      'find_fanout finds the smallest K that reaches all nodes 99% of the time',
      findsFanoutForAllNodes,
      { judges: subjects.replies('find_fanout'), only: ['all-nodes'] },
    ),
    check(
      'min-fanout',
      'calc_fanout finds the smallest K whose one-sender bound meets the target',
      (run) => findsMinFanout(run, independentModel),
      { judges: subjects.replies('calc_fanout'), only: ['examples', 'random-cases', 'several-clients'] },
    ),
    star(
      'epidemic',
      'calc_fanout also finds the exact probability that gossip misses any node',
      function* (run) {
        yield checkReplies(run, replySchemas)
        yield* findsMinFanout(run, epidemicModel)
      },
      { judges: subjects.replies('calc_fanout'), only: ['epidemic'] },
    ),
  ],
  mistakes,
  problem,
  plainGossip: { nodes: 25, fanout: 3, loss: 0 },
  debrief,
  playground: { nodes: 1 },
})
