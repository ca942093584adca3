import { type Check, checkAvailability, checkReplies, type Grader, type Mistake, type Run } from '#checks'
import { versionsReplySchemas as answers, versionsContract as contract } from '#scenarios'
import { scheduleSearchCheck } from '../../shared-schedules.ts'
import { answeredWithinMs, settledWithinMs } from './bounds.ts'
import { vectorsAsDocumented } from './checks/answered-vectors.ts'
import { losesOnlyCovered } from './checks/dropped-versions.ts'
import { handsOutContext } from './checks/read-context.ts'
import { readsSiblings } from './checks/read-siblings.ts'
import { versionsReadTruly } from './checks/reads-truly.ts'
import { settles } from './checks/settled-reads.ts'
import { showsItsWrites } from './checks/shown-writes.ts'
import { arrivalOrderWins } from './mistakes/arrival-order-wins.ts'
import { comparesBySum } from './mistakes/compares-by-sum.ts'
import { conflictAlwaysFalse } from './mistakes/conflict-always-false.ts'
import { contextDropped } from './mistakes/context-dropped.ts'
import { counterAcrossKeys } from './mistakes/counter-across-keys.ts'
import { coversUnread } from './mistakes/covers-unread.ts'
import { dropsConcurrentOnExchange } from './mistakes/drops-concurrent-on-exchange.ts'
import { emptyInsteadOfError } from './mistakes/empty-instead-of-error.ts'
import { keepsCopies } from './mistakes/keeps-copies.ts'
import { keepsCoveredSiblings } from './mistakes/keeps-covered-siblings.ts'
import { keyedByNode } from './mistakes/keyed-by-node.ts'
import { keysAsFields } from './mistakes/keys-as-fields.ts'
import { mergesEqualValues } from './mistakes/merges-equal-values.ts'
import { modeIgnored } from './mistakes/mode-ignored.ts'
import { neverExchanges } from './mistakes/never-exchanges.ts'
import { overwritesSiblings } from './mistakes/overwrites-siblings.ts'
import { ownWriteLoses } from './mistakes/own-write-loses.ts'
import { replaysTheRequest } from './mistakes/replays-the-request.ts'
import { reusedDot } from './mistakes/reused-dot.ts'
import { tieKeepsLocal } from './mistakes/tie-keeps-local.ts'
import { toldOnce } from './mistakes/told-once.ts'
import { vectorsBeforeClocks } from './mistakes/vectors-before-clocks.ts'
import { schedules } from './scenarios/schedules.ts'
import { scenarios } from './scenarios.ts'

const everywhere = scenarios.map(({ name }) => name)
const inVvMode = everywhere.filter((name) => !name.endsWith('lww'))

const writeAnswer = { vv_write: { type: 'vv_write_ok', fields: ['vc'] } }

const checks: Check[] = [
  {
    id: 'answers',
    name: 'Every request gets its answer',
    scenarios: everywhere,
    evaluate: (run) => checkReplies(withoutFailedReads(run), answers),
  },
  {
    id: 'available',
    name: 'Who is cut off goes on answering',
    scenarios: ['halves-vv', 'halves-lww', 'orders', schedules.scenario],
    evaluate: (run) => checkAvailability(run, writeAnswer, answeredWithinMs),
  },
  {
    id: 'reads',
    name: 'Reads show siblings and conflicts',
    validatesReads: true,
    scenarios: everywhere,
    evaluate(run) {
      const read = readsSiblings(run)
      return read.kind === 'fails' ? read : showsItsWrites(run)
    },
  },
  {
    id: 'vectors',
    name: 'Every write gets its own vector',
    isPrerequisite: true,
    scenarios: inVvMode,
    evaluate: vectorsAsDocumented,
  },
  {
    id: 'kept',
    name: 'Only what is covered disappears',
    scenarios: inVvMode,
    evaluate: losesOnlyCovered,
  },
  {
    id: 'race',
    name: 'A race in vv mode leaves both',
    scenarios: ['race-vv'],
    evaluate: (run) => settles(run, settledWithinMs, 'several'),
  },
  {
    id: 'resolved',
    name: 'Who read all siblings settles them',
    scenarios: ['race-vv', 'halves-vv'],
    evaluate: (run) => settles(run, settledWithinMs, 'one'),
  },
  {
    id: 'loss',
    name: 'A race in lww mode leaves one',
    scenarios: ['race-lww'],
    evaluate: (run) => settles(run, settledWithinMs),
  },
  {
    id: 'healed',
    name: 'In vv mode all end up equal',
    scenarios: ['halves-vv', 'orders', 'in-flight', schedules.scenario],
    evaluate: (run) => settles(run, settledWithinMs),
  },
  {
    id: 'healed-lww',
    name: 'In lww mode all end up equal',
    scenarios: ['halves-lww'],
    evaluate: (run) => settles(run, settledWithinMs),
  },
  {
    id: 'truly',
    name: 'Reads are true and change nothing',
    scenarios: everywhere,
    evaluate: versionsReadTruly,
  },
  {
    id: 'context',
    name: 'Reads hand out the context',
    gold: true,
    scenarios: everywhere,
    evaluate: handsOutContext,
  },
  scheduleSearchCheck,
]

/** Whether a read should have been answered with an error, and with which, is judged with what it should show. */
function withoutFailedReads({ trace, index }: Run): Run {
  const operations = index.operations.filter(
    ({ request, reply }) => request.type !== 'vv_read' || reply?.body.type !== 'error',
  )
  return { trace, index: { ...index, operations } }
}

/** In the order in which they are tried. */
const mistakes: Mistake[] = [
  keysAsFields,
  replaysTheRequest,
  keyedByNode,
  counterAcrossKeys,
  coversUnread,
  contextDropped,
  reusedDot,
  emptyInsteadOfError,
  comparesBySum,
  mergesEqualValues,
  overwritesSiblings,
  keepsCopies,
  keepsCoveredSiblings,
  conflictAlwaysFalse,
  modeIgnored,
  ownWriteLoses,
  neverExchanges,
  toldOnce,
  dropsConcurrentOnExchange,
  tieKeepsLocal,
  vectorsBeforeClocks,
  arrivalOrderWins,
]

const grader: Grader = {
  contract,
  featuredScenario: 'race-vv',
  writeType: 'vv_write',
  scenarios,
  checks,
  mistakes,
  schedules,
}

export default grader
