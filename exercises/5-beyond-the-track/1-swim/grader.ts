import type { Check, Grader } from '#checks'
import { repliesCheck } from '../../shared-checks.ts'
import { contract, replySchemas } from './bounds.ts'
import { checkIncarnations, checkNoFalseDrops, checkNoFalseSuspicions } from './checks/accuracy.ts'
import { checkCrashDetected, checkDropPropagated, checkRejoin } from './checks/deadlines.ts'
import { checkMembershipLists } from './checks/lists.ts'
import { checkLoad, checkMessageSize } from './checks/traffic.ts'
import { refutesWithOldIncarnation } from './mistakes/denies-with-old-number.ts'
import { droppedNodeCannotRejoin } from './mistakes/dropped-is-final.ts'
import { noSuspicionPeriod } from './mistakes/drops-at-once.ts'
import { endlessSuspicion } from './mistakes/endless-suspicion.ts'
import { heartbeatsToAll } from './mistakes/heartbeats-to-all.ts'
import { noIndirectPing } from './mistakes/no-indirect-ping.ts'
import { rejoinsWithOldIncarnation } from './mistakes/returns-with-old-number.ts'
import { updatesNotGossiped } from './mistakes/spreads-no-news.ts'
import { scaling } from './scaling.ts'
import { scenarios } from './scenarios.ts'

const allScenarios = scenarios.map(({ name }) => name)
const crashScenarios = ['crash', 'generated-crashes']

/** These aren't shrunk: removing nodes changes the whole run, and the chart handles any cluster size. */
const clusterChecks: Check[] = [
  { id: 'kept', name: 'Never drops a live node', scenarios: allScenarios, evaluate: checkNoFalseDrops },
  {
    id: 'suspected',
    name: 'One bad link causes no suspicion',
    scenarios: ['calm', 'bad-link'],
    evaluate: checkNoFalseSuspicions,
  },
  {
    id: 'dropped',
    name: 'Drops crashed nodes within 32 s',
    scenarios: crashScenarios,
    evaluate: checkCrashDetected,
  },
  {
    id: 'together',
    name: 'Drops propagate within 10 s',
    scenarios: crashScenarios,
    evaluate: checkDropPropagated,
  },
  {
    id: 'back',
    name: 'Restarted nodes rejoin within 15 s',
    scenarios: crashScenarios,
    evaluate: checkRejoin,
  },
  {
    id: 'incarnations',
    name: "Never raises a peer's incarnation",
    scenarios: allScenarios,
    needsExactTiming: true,
    evaluate: checkIncarnations,
  },
  {
    id: 'load',
    name: 'At most 5 messages/s per node',
    scenarios: ['calm'],
    acceptsPartialRuns: true,
    evaluate: checkLoad,
  },
  {
    id: 'small',
    name: 'At most 8 node IDs per message',
    gold: true,
    scenarios: ['calm', 'crash'],
    evaluate: checkMessageSize,
  },
]

const checks: Check[] = [
  repliesCheck(allScenarios, replySchemas),
  {
    id: 'lists',
    name: 'Starts with a full membership list',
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

const takeaways = [
  "Why detection time doesn't grow: a larger cluster has more targets, but also more nodes pinging. Each node is pinged about once a second at any size, and only dissemination takes longer. Measure your program: `npx workbench scale 5.1`",
  'Why only the suspect raises its incarnation: a crashed node can\'t, so a higher incarnation proves that it outlived the suspected one. Another node\'s "I saw it alive" could predate the crash.',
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
  takeaways,
}

export default grader
