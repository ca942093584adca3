import type { Check, Grader, Mistake } from '#checks'
import { versionsContract, versionsReplySchemas } from '#scenarios'
import { protocol, repliesCheck } from '../../shared-checks.ts'
import { scheduleSearchCheck } from '../../shared-schedules.ts'
import { convergeWithinMs } from './bounds.ts'
import { checkConvergence } from './checks/convergence.ts'
import { checkNoDroppedVersions } from './checks/dropped-versions.ts'
import { checkLwwReads, checkReadVersions, checkSiblingReads } from './checks/read-siblings.ts'
import { checkReadContext, checkWriteVectors } from './checks/vectors.ts'
import { checkStoreReads, checkWritesVisible } from './checks/visibility.ts'
import { debrief } from './debrief.ts'
import { arrivalOrderWins } from './mistakes/arrival-order-wins.ts'
import { contextDropped } from './mistakes/context-dropped.ts'
import { counterAcrossKeys } from './mistakes/counter-across-keys.ts'
import { dominatesUnreadVersions } from './mistakes/covers-unread.ts'
import { dropsConcurrentOnExchange } from './mistakes/drops-concurrent-on-exchange.ts'
import { duplicateVersions } from './mistakes/keeps-copies.ts'
import { keepsDominatedVersions } from './mistakes/keeps-covered-siblings.ts'
import { keyedByNode } from './mistakes/keyed-by-node.ts'
import { modeIgnored } from './mistakes/mode-ignored.ts'
import { noReplication } from './mistakes/never-exchanges.ts'
import { overwritesSiblings } from './mistakes/overwrites-siblings.ts'
import { ownWriteLoses } from './mistakes/own-write-loses.ts'
import { forwardsRequestInsteadOfVersion } from './mistakes/replays-the-request.ts'
import { reusedCounter } from './mistakes/reused-dot.ts'
import { tieKeepsLocal } from './mistakes/tie-keeps-local.ts'
import { noRetransmission } from './mistakes/told-once.ts'
import { vectorsOverrideTimestamps } from './mistakes/vectors-before-clocks.ts'
import { problem } from './scenarios/cart-race.ts'
import { schedules } from './scenarios/schedules.ts'
import { scenarios } from './scenarios.ts'

const allScenarios = scenarios.map(({ name }) => name)
const vvScenarios = allScenarios.filter((name) => !name.endsWith('lww'))
const lwwScenarios = allScenarios.filter((name) => name.endsWith('lww'))

const keepsSiblings = { id: 'kept', name: 'vv mode keeps every sibling, and drops every dominated value' }
const keepsLast = { id: 'loss', name: 'lww mode ignores vectors, and keeps only the last write, as in 4.3' }

const checks: Check[] = [
  repliesCheck(allScenarios, versionsReplySchemas),
  {
    id: 'vectors',
    name: "A write's vc is its context, and counts all its client's writes to the key",
    isPrerequisite: true,
    scenarios: vvScenarios,
    evaluate: checkWriteVectors,
  },
  { ...protocol, validatesReads: true, scenarios: allScenarios, evaluate: checkReadVersions },
  { ...protocol, validatesReads: true, scenarios: allScenarios, evaluate: checkStoreReads },
  { ...keepsSiblings, scenarios: vvScenarios, evaluate: checkSiblingReads },
  { ...keepsSiblings, scenarios: vvScenarios, evaluate: checkNoDroppedVersions },
  { ...keepsSiblings, scenarios: vvScenarios, evaluate: checkWritesVisible },
  { ...keepsLast, scenarios: lwwScenarios, evaluate: checkLwwReads },
  { ...keepsLast, scenarios: lwwScenarios, evaluate: checkWritesVisible },
  {
    id: 'healed',
    name: 'Converges on those values within 5 s of the last write or of healing',
    scenarios: ['race-vv', 'race-lww', 'in-flight', 'generated-vv', 'generated-lww', schedules.scenario],
    evaluate: (run) => checkConvergence(run, convergeWithinMs),
  },
  {
    id: 'context',
    name: 'Reads include a context: the element-wise maximum of their vectors',
    isStar: true,
    scenarios: allScenarios,
    evaluate: checkReadContext,
  },
  scheduleSearchCheck,
]

const mistakes: Mistake[] = [
  forwardsRequestInsteadOfVersion,
  keyedByNode,
  counterAcrossKeys,
  dominatesUnreadVersions,
  contextDropped,
  reusedCounter,
  overwritesSiblings,
  duplicateVersions,
  keepsDominatedVersions,
  modeIgnored,
  ownWriteLoses,
  noReplication,
  noRetransmission,
  dropsConcurrentOnExchange,
  tieKeepsLocal,
  vectorsOverrideTimestamps,
  arrivalOrderWins,
]

const grader: Grader = {
  contract: versionsContract,
  replySchemas: versionsReplySchemas,
  featuredScenario: 'race-vv',
  playground: { readBeforeWrite: { readType: 'vv_read', field: 'context' } },
  writeType: 'vv_write',
  scenarios,
  checks,
  mistakes,
  problem,
  debrief,
  schedules,
}

export default grader
