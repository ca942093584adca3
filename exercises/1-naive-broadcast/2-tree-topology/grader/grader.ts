import { applyRule, check, defineGrader, type Run, star, subjects } from '#checks'
import { checkNoEchoes } from '#gossip'
import { broadcastContract as contract, broadcastReplySchemas as replySchemas } from '#scenarios'
import { broadcastWorkload as workload } from '#sets'
import {
  everyValueReachesEveryNode,
  readsOnlyWrittenValues,
  readsOwnWritesAtOnce,
  repliesAsDocumented,
  sendsOnlyToNeighbors,
} from '../../../shared/checks.ts'
import { original } from '../../../shared/original.ts'
import { challenges } from './challenges.ts'
import { limitsForwards, limitsHops } from './checks.ts'
import { debrief } from './debrief.ts'
import { example, problem } from './example.ts'
import { mistakes } from './mistakes.ts'
import { limitRuns, scenarios } from './scenarios.ts'

/** An echo, a value sent back to its sender, also exceeds the budget, but its finding is more specific. */
const usesTree = (run: Run) => [checkNoEchoes(run, workload), applyRule(limitsForwards, run)]

/**
 * Broadcast over a spanning tree of the topology, on a reliable network. A forward is any message between nodes other
 * than a reply. The radius is the hop count from the most central node to the one farthest from it.
 */
export default defineGrader({
  contract,
  replySchemas,
  writeType: 'broadcast',
  replicas: { kind: 'value-set', workload },
  scenarios,
  limitRuns,
  featuredScenario: 'grid-5x5',
  checks: [
    repliesAsDocumented(replySchemas),
    readsOwnWritesAtOnce(workload),
    readsOnlyWrittenValues(workload),
    everyValueReachesEveryNode(workload),
    sendsOnlyToNeighbors(),
    check('forwards', 'A value costs at most n − 1 messages for n nodes, not counting replies', usesTree, {
      judges: subjects.forwards,
      modes: ['traffic', 'partial-runs', 'searches-messages'],
    }),
    star(
      'hops',
      'A value takes at most twice as many hops as a flood from the most central node',
      limitsHops,
      {
        judges: subjects.forwards,
        modes: ['searches-messages'],
        picture: 'tree',
      },
    ),
  ],
  teachesTopology: true,
  mistakes,
  original,
  problem,
  example,
  debrief,
  challenges,
})
