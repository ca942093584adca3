import { check, checkReplies, defineGrader, star } from '#checks'
import { repliesCheck } from '../../shared/checks.ts'
import { epidemicModel, findsMinFanout, independentModel, matchesTheory, variesResults } from './checks.ts'
import { debrief } from './debrief.ts'
import { mistakes } from './mistakes.ts'
import { contract, problem, replySchemas, scenarios } from './scenarios.ts'

export default defineGrader({
  contract,
  replySchemas,
  writeType: 'broadcast',
  scenarios,
  featuredScenario: 'examples',
  checks: [
    // A program that doesn't attempt the star may reject its requests.
    repliesCheck(replySchemas, { except: ['epidemic'] }),
    check(
      'min-fanout',
      'calc_fanout finds the smallest K with miss_prob ≤ 1 − target_prob',
      (run) => findsMinFanout(run, independentModel),
      { only: ['examples', 'random-cases'] },
    ),
    // Runs before the comparison with theory, which would misreport a reused seed as a wrong model.
    check('independent-trials', 'simulate_gossip runs new random trials for every request', variesResults, {
      only: ['simulations'],
    }),
    check(
      'simulations',
      'The simulated delivery rate and rounds are right, within sampling error',
      matchesTheory,
      { only: ['simulations'] },
    ),
    star(
      'epidemic',
      'Given model: "epidemic", calc_fanout solves gossip exactly instead',
      function* (run) {
        yield checkReplies(run, replySchemas)
        yield* findsMinFanout(run, epidemicModel)
      },
      { only: ['epidemic'] },
    ),
  ],
  mistakes,
  problem,
  debrief,
  playground: { nodes: 1 },
})
