import { check, defineGrader, star, subjects } from '#checks'
import { checkBalancedTree } from '#gossip'
import { broadcastWorkload as workload } from '#sets'
import { readsOnlyWrittenValues, readsOwnWritesAtOnce, repliesAsDocumented } from '../../../shared/checks.ts'
import { challenges } from './challenges.ts'
import {
  acksInTime,
  avoidsResends,
  catchesUp,
  crossesEachEdgeOnce,
  excuseMissingValue,
  reachesLiveNodes,
  sentValues,
  valuesFromPeers,
} from './checks.ts'
import { debrief } from './debrief.ts'
import { example, problem } from './example.ts'
import { mistakes } from './mistakes.ts'
import { contract, limitRuns, replySchemas, scenarios } from './scenarios.ts'

const faultFree = ['fault-free', 'fault-free-100', 'generated-fault-free']

/** 3.1's tree, plus acks and a fallback for nodes that crash, restart with no state, or pause. */
export default defineGrader({
  contract,
  replySchemas,
  writeType: 'broadcast',
  replicas: { kind: 'value-set', workload },
  scenarios,
  limitRuns,
  featuredScenario: 'crash',
  checks: [
    repliesAsDocumented(replySchemas),
    readsOwnWritesAtOnce(workload),
    // At most 8 neighbors per node, and a diameter of at most 2 · ⌈log₂ n⌉. The fallback's messages may use any link.
    check(
      'spanning-tree',
      'Keeps one fixed tree, within the limits of 3.1',
      (run) => checkBalancedTree(run, 8),
      { judges: subjects.replies('tree_info'), modes: ['partial-runs'], picture: 'tree' },
    ),
    check(
      'cost',
      'Without failures, a value travels only along the tree, once over each link',
      crossesEachEdgeOnce,
      {
        judges: sentValues,
        only: faultFree,
        modes: ['traffic', 'exact-timing', 'partial-runs', 'searches-messages'],
      },
    ),
    check('acks', 'Without failures, a node acks each value from a peer within 500 ms', acksInTime, {
      judges: valuesFromPeers,
      only: faultFree,
      modes: ['searches-messages'],
    }),
    check('delivery', 'Every live node gets each new value within 2 s, despite failures', reachesLiveNodes, {
      judges: subjects.writesToSpread('broadcast'),
    }),
    readsOnlyWrittenValues(workload),
    star('no-resends', 'A crash causes no resends to nodes that already have the value', avoidsResends, {
      judges: sentValues,
      except: [...faultFree, 'backlog'],
      modes: ['exact-timing', 'searches-messages'],
    }),
    star('catch-up', 'Restarted nodes catch up within 2 s', catchesUp, {
      judges: subjects.all(subjects.writesToSpread('broadcast'), subjects.restarts),
      except: faultFree,
    }),
  ],
  teachesTopology: true,
  mistakes,
  problem,
  example,
  debrief,
  answers: [{ task: '3.1', slug: 'one-message' }],
  challenges,
  playground: { nodes: 7 },
  excuseMissingValue,
})
