import {
  type Check,
  checkAvailability,
  checkReplies,
  type Grader,
  type Mistake,
  type ReplySchemas,
  type Run,
} from '#checks'
import { versionsContract, versionsReplySchemas } from '#scenarios'
import { scheduleSearchCheck } from '../../shared-schedules.ts'
import { convergeWithinMs, replyWithinMs } from './bounds.ts'
import { checkConvergence } from './checks/convergence.ts'
import { checkNoDroppedVersions } from './checks/dropped-versions.ts'
import { checkReadSiblings } from './checks/read-siblings.ts'
import { checkReadContext, checkWriteVectors } from './checks/vectors.ts'
import { checkStoreReads, checkWritesVisible } from './checks/visibility.ts'
import { arrivalOrderWins } from './mistakes/arrival-order-wins.ts'
import { conflictAlwaysFalse } from './mistakes/conflict-always-false.ts'
import { contextDropped } from './mistakes/context-dropped.ts'
import { counterAcrossKeys } from './mistakes/counter-across-keys.ts'
import { dominatesUnreadVersions } from './mistakes/covers-unread.ts'
import { dropsConcurrentOnExchange } from './mistakes/drops-concurrent-on-exchange.ts'
import { emptyInsteadOfError } from './mistakes/empty-instead-of-error.ts'
import { duplicateVersions } from './mistakes/keeps-copies.ts'
import { keepsDominatedVersions } from './mistakes/keeps-covered-siblings.ts'
import { keyedByNode } from './mistakes/keyed-by-node.ts'
import { plainObjectStore } from './mistakes/keys-as-fields.ts'
import { mergesEqualValues } from './mistakes/merges-equal-values.ts'
import { modeIgnored } from './mistakes/mode-ignored.ts'
import { noReplication } from './mistakes/never-exchanges.ts'
import { overwritesSiblings } from './mistakes/overwrites-siblings.ts'
import { ownWriteLoses } from './mistakes/own-write-loses.ts'
import { forwardsRequestInsteadOfVersion } from './mistakes/replays-the-request.ts'
import { reusedCounter } from './mistakes/reused-dot.ts'
import { tieKeepsLocal } from './mistakes/tie-keeps-local.ts'
import { noRetransmission } from './mistakes/told-once.ts'
import { vectorsOverrideTimestamps } from './mistakes/vectors-before-clocks.ts'
import { schedules } from './scenarios/schedules.ts'
import { scenarios } from './scenarios.ts'

const allScenarios = scenarios.map(({ name }) => name)
const vvScenarios = allScenarios.filter((name) => !name.endsWith('lww'))

const writeReplySchema: ReplySchemas = { vv_write: { type: 'vv_write_ok', fields: { vc: 'object' } } }

const checks: Check[] = [
  {
    id: 'answers',
    name: 'Replies to every request',
    scenarios: allScenarios,
    evaluate: (run) => checkReplies(withoutFailedReads(run), versionsReplySchemas),
  },
  {
    id: 'available',
    name: 'Stays available during a partition',
    scenarios: ['generated-vv', 'generated-lww', schedules.scenario],
    evaluate: (run) => checkAvailability(run, writeReplySchema, replyWithinMs),
  },
  {
    id: 'reads',
    name: 'Reads return siblings and conflicts',
    validatesReads: true,
    scenarios: allScenarios,
    evaluate(run) {
      const finding = checkReadSiblings(run)
      return finding.kind === 'fails' ? finding : checkWritesVisible(run)
    },
  },
  {
    id: 'vectors',
    name: 'Every write gets its own vector',
    isPrerequisite: true,
    scenarios: vvScenarios,
    evaluate: checkWriteVectors,
  },
  {
    id: 'kept',
    name: 'Discards only dominated versions',
    scenarios: vvScenarios,
    evaluate: checkNoDroppedVersions,
  },
  {
    id: 'race',
    name: 'vv mode keeps concurrent writes',
    scenarios: ['race-vv'],
    evaluate: (run) => checkConvergence(run, convergeWithinMs, 'several'),
  },
  {
    id: 'resolved',
    name: 'A full context resolves a conflict',
    scenarios: ['race-vv'],
    evaluate: (run) => checkConvergence(run, convergeWithinMs, 'one'),
  },
  {
    id: 'loss',
    name: 'lww mode keeps the later write',
    scenarios: ['race-lww'],
    evaluate: (run) => checkConvergence(run, convergeWithinMs),
  },
  {
    id: 'healed',
    name: 'Converges within 5 s in vv mode',
    scenarios: ['in-flight', 'generated-vv', schedules.scenario],
    evaluate: (run) => checkConvergence(run, convergeWithinMs),
  },
  {
    id: 'healed-lww',
    name: 'Converges within 5 s in lww mode',
    scenarios: ['generated-lww'],
    evaluate: (run) => checkConvergence(run, convergeWithinMs),
  },
  {
    id: 'truly',
    name: 'Accurate, side-effect-free reads',
    scenarios: allScenarios,
    evaluate: checkStoreReads,
  },
  {
    id: 'context',
    name: 'Reads return a causal context',
    gold: true,
    scenarios: allScenarios,
    evaluate: checkReadContext,
  },
  scheduleSearchCheck,
]

/** The "reads" check decides whether an error is the correct reply to a read. */
function withoutFailedReads({ trace, index }: Run): Run {
  const operations = index.operations.filter(
    ({ request, reply }) => request.type !== 'vv_read' || reply?.body.type !== 'error',
  )
  return { trace, index: { ...index, operations } }
}

const mistakes: Mistake[] = [
  plainObjectStore,
  forwardsRequestInsteadOfVersion,
  keyedByNode,
  counterAcrossKeys,
  dominatesUnreadVersions,
  contextDropped,
  reusedCounter,
  emptyInsteadOfError,
  mergesEqualValues,
  overwritesSiblings,
  duplicateVersions,
  keepsDominatedVersions,
  conflictAlwaysFalse,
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
  schedules,
}

export default grader
