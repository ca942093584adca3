import { type CheckOptions, check, defineGrader, star, subjects } from '#checks'
import { broadcastContract as contract, broadcastReplySchemas as replySchemas } from '#scenarios'
import { broadcastWorkload as workload } from '#sets'
import { readsOnlyWrittenValues, readsOwnWritesAtOnce, repliesAsDocumented } from '../../../shared/checks.ts'
import { challenges } from './challenges.ts'
import {
  getLatencyLimit,
  limitsAllMessages,
  limitsPayload,
  limitsTreeMessages,
  peerArrivals,
  relaysValues,
  repairsLosses,
  spreadsAtTreeSpeed,
  treeBeatsGossip,
} from './checks.ts'
import { debrief } from './debrief.ts'
import { example, problem } from './example.ts'
import { mistakes } from './mistakes.ts'
import { limitRuns, scenarios } from './scenarios.ts'

const faultFree = ['line-3', 'fault-free-25', 'shuffled-10']
/** Speed is promised for every value. Costs are averages, which mean little over a few values, or writes timed to race gossip. */
const allFaultFree = [...faultFree, 'steady-writes', 'long-values', 'generated-fault-free']
const budget =
  'A value costs at most 1.5 × (n − 1) tree messages, and a node sends at most 10 gossip messages per second'
const budgetOptions: CheckOptions = { only: faultFree, modes: ['traffic', 'no-shrink', 'partial-runs'] }

/**
 * A tree delivers values quickly, and gossip repairs what loss, partitions and crashes made it miss. Any peer message
 * other than `tree_broadcast` counts as gossip.
 */
export default defineGrader({
  contract,
  replySchemas,
  writeType: 'broadcast',
  replicas: { kind: 'value-set', workload },
  scenarios,
  limitRuns,
  featuredScenario: 'fault-free-25',
  checks: [
    repliesAsDocumented(replySchemas),
    readsOwnWritesAtOnce(workload),
    check(
      'latency',
      'Without faults, a value reaches all n nodes within 100 · ⌈log₂ n⌉ ms',
      spreadsAtTreeSpeed,
      {
        judges: subjects.storedValues,
        only: allFaultFree,
        expects: ({ nodes }) => ({ latency: getLatencyLimit(nodes.length) }),
        picture: 'spread',
      },
    ),
    check('relays', 'At most half of the nodes get a value straight from its origin', relaysValues, {
      judges: peerArrivals,
      // In a small cluster, an origin's tree neighbors can be most of the nodes.
      only: ['fault-free-25'],
      modes: ['no-shrink'],
    }),
    check('tree-share', 'Without faults, the tree beats gossip to a node 95% of the time', treeBeatsGossip, {
      judges: peerArrivals,
      only: ['fault-free-25', 'shuffled-10'],
    }),
    check('cost', budget, limitsTreeMessages, { judges: subjects.forwards, ...budgetOptions }),
    check('cost', budget, limitsAllMessages, { judges: subjects.forwards, ...budgetOptions }),
    check('convergence', 'Repairs every loss within 15 s of the last write or heal', repairsLosses, {
      judges: subjects.writesToSpread('broadcast'),
      except: allFaultFree,
      modes: ['loose-timing'],
      deadlineMs: 15_000,
    }),
    readsOnlyWrittenValues(workload),
    star('payload', 'Long values take at most 1.5 times the bytes that the tree alone needs', limitsPayload, {
      judges: peerArrivals,
      only: ['long-values'],
      modes: ['long-strings', 'no-shrink'],
      picture: 'bytes',
    }),
  ],
  teachesTopology: true,
  mistakes,
  problem,
  example,
  debrief,
  answers: [{ task: '3.2', slug: 'lost-twice' }],
  challenges,
  playground: { nodes: 7 },
})
