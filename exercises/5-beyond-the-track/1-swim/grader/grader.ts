import { type CheckOptions, check, defineGrader, star, subjects } from '#checks'
import { prerequisite, protocolCheck, repliesAsDocumented } from '../../../shared/checks.ts'
import {
  dropsCrashedNodes,
  hasValidLists,
  keepsLiveNodes,
  limitsLoad,
  limitsMessageSize,
  membership,
  mentionedNodes,
  relistsRestartedNodes,
  restartsAfterSuspicion,
  trustsReachableNodes,
} from './checks.ts'
import { omitsDroppedMembers } from './client-reads.ts'
import { debrief } from './debrief.ts'
import { example, problem } from './example.ts'
import { mistakes } from './mistakes.ts'
import { contract, limitRuns, replySchemas, scenarios } from './scenarios.ts'

/** Failures aren't shrunk, because a smaller cluster would behave differently throughout. */
const modes: CheckOptions['modes'] = ['no-shrink']

const withCrashes = ['crash', 'generated-crashes', 'generated-small', 'generated-rolling']
const withLoneSurvivor = ['accuser-crashes', 'stale-suspect', 'stale-peer', 'restarted-suspect']

/** SWIM membership. Each node's list shows members as alive or suspect, and omits those that it has dropped. */
export default defineGrader({
  contract,
  replySchemas,
  replicas: membership,
  scenarios,
  limitRuns,
  featuredScenario: 'stall',
  checks: [
    repliesAsDocumented(replySchemas),
    protocolCheck(
      'Answer "members" from memory. Start with every node, and list each member once, as "alive" or "suspect".',
      prerequisite(hasValidLists),
      // A run that is stopped early may end in the middle of a node's first list.
      { modes: [] },
    ),
    protocolCheck("Reply to each client with the node's current list.", omitsDroppedMembers, {
      only: ['several-clients'],
      modes,
    }),
    check(
      'no-false-drops',
      'Never drops a live node, despite repeated 4 s stalls and 5% loss',
      keepsLiveNodes,
      { judges: subjects.all(subjects.storedValues, subjects.messages), modes },
    ),
    check('no-false-suspicions', 'One broken link causes no suspicion', trustsReachableNodes, {
      judges: subjects.all(subjects.storedValues, subjects.messages),
      only: ['fault-free', 'broken-link', 'generated-broken-link'],
      modes,
    }),
    check(
      'crash-detection',
      'A crashed node is pinged, suspected, and dropped by all within 32 s',
      dropsCrashedNodes,
      {
        judges: subjects.all(subjects.storedValues, subjects.crashes),
        only: [...withCrashes, ...withLoneSurvivor],
        modes,
      },
    ),
    check(
      'rejoin',
      'A node that restarts with no state is back on every list within 15 s',
      relistsRestartedNodes,
      { judges: restartsAfterSuspicion, only: withCrashes, modes },
    ),
    check('load', 'Without faults, nodes average at most 5 messages per second each', limitsLoad, {
      judges: subjects.messages,
      only: ['fault-free'],
      modes: ['traffic', ...modes, 'partial-runs'],
    }),
    star('message-size', 'A message mentions at most 8 nodes', limitsMessageSize, {
      judges: mentionedNodes,
      modes,
    }),
  ],
  mistakes,
  problem,
  example,
  debrief,
  playground: { latency: { kind: 'uniform', min: 10, max: 50 } },
})
