import type { Check, Grader } from '#checks'
import { protocol, repliesCheck } from '../../shared-checks.ts'
import { contract, replySchemas } from './bounds.ts'
import { checkNoFalseDrops, checkNoFalseSuspicions } from './checks/accuracy.ts'
import { checkCrashDetected, checkRejoin } from './checks/deadlines.ts'
import { checkMembershipLists } from './checks/lists.ts'
import { checkLoad, checkMessageSize } from './checks/traffic.ts'
import { debrief } from './debrief.ts'
import { refutesWithOldIncarnation } from './mistakes/denies-with-old-number.ts'
import { droppedNodeCannotRejoin } from './mistakes/dropped-is-final.ts'
import { noSuspicionPeriod } from './mistakes/drops-at-once.ts'
import { endlessSuspicion } from './mistakes/endless-suspicion.ts'
import { heartbeatsToAll } from './mistakes/heartbeats-to-all.ts'
import { noIndirectPing } from './mistakes/no-indirect-ping.ts'
import { rejoinsWithOldIncarnation } from './mistakes/returns-with-old-number.ts'
import { updatesNotGossiped } from './mistakes/spreads-no-news.ts'
import { scaling } from './scaling.ts'
import { problem, scenarios } from './scenarios.ts'

const allScenarios = scenarios.map(({ name }) => name)
const crashScenarios = ['crash', 'generated-crashes']

/** These aren't shrunk: removing nodes changes the whole run, and the chart handles any cluster size. */
const clusterChecks: Check[] = [
  {
    id: 'kept',
    name: 'Never drops a live node, despite repeated 4 s stalls and 5% loss',
    scenarios: allScenarios,
    evaluate: checkNoFalseDrops,
  },
  {
    id: 'suspected',
    name: 'One broken link causes no suspicion',
    scenarios: ['calm', 'bad-link'],
    evaluate: checkNoFalseSuspicions,
  },
  {
    id: 'dropped',
    name: 'Every node drops a crashed node within 32 s',
    scenarios: crashScenarios,
    evaluate: checkCrashDetected,
  },
  {
    id: 'back',
    name: 'A node that restarts with no state is back on every list within 15 s',
    scenarios: crashScenarios,
    evaluate: checkRejoin,
  },
  {
    id: 'load',
    name: 'Sends at most 5 messages/s per node when there are no faults',
    scenarios: ['calm'],
    acceptsPartialRuns: true,
    evaluate: checkLoad,
  },
  {
    id: 'small',
    name: 'A message mentions at most 8 nodes',
    isStar: true,
    scenarios: ['calm', 'crash'],
    evaluate: checkMessageSize,
  },
]

const checks: Check[] = [
  repliesCheck(allScenarios, replySchemas),
  {
    ...protocol,
    rule: 'Answer "members" from memory. Start with every node, and list each member once, as "alive" or "suspect".',
    isPrerequisite: true,
    scenarios: allScenarios,
    evaluate: checkMembershipLists,
  },
  ...clusterChecks.map((check) => ({ ...check, shrinkable: false })),
]

const mistakes = [
  heartbeatsToAll,
  updatesNotGossiped,
  noIndirectPing,
  noSuspicionPeriod,
  refutesWithOldIncarnation,
  endlessSuspicion,
  droppedNodeCannotRejoin,
  rejoinsWithOldIncarnation,
]

const grader: Grader = {
  contract,
  replySchemas,
  featuredScenario: 'stall',
  playground: { latency: { kind: 'uniform', min: 10, max: 50 } },
  scenarios,
  checks,
  mistakes,
  scaling,
  problem,
  debrief,
}

export default grader
