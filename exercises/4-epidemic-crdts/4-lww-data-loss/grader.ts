import { answersAsDocumented } from '../../../lib/check/requests/answers.ts'
import { staysAvailable } from '../../../lib/check/requests/availability.ts'
import type { Run } from '../../../lib/check/run.ts'
import type { Check, Grader, Mistake } from '../../../lib/grade/grader.ts'
import { versionsAnswers as answers, versionsContract as contract } from '../../../lib/scenario/versions.ts'
import { noScheduleBreaksIt } from '../../usual-schedules.ts'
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
    judge: (run) => answersAsDocumented(withoutFailedReads(run), answers),
  },
  {
    id: 'available',
    name: 'Who is cut off goes on answering',
    scenarios: ['halves-vv', 'halves-lww', 'orders', schedules.scenario],
    judge: (run) => staysAvailable(run, writeAnswer, answeredWithinMs),
  },
  {
    id: 'reads',
    name: 'Reads show siblings and conflicts',
    reads: true,
    scenarios: everywhere,
    judge(run) {
      const read = readsSiblings(run)
      return read.kind === 'fails' ? read : showsItsWrites(run)
    },
  },
  {
    id: 'vectors',
    name: 'Every write gets its own vector',
    isBasis: true,
    scenarios: inVvMode,
    judge: vectorsAsDocumented,
  },
  {
    id: 'kept',
    name: 'Only what is covered disappears',
    scenarios: inVvMode,
    judge: losesOnlyCovered,
  },
  {
    id: 'race',
    name: 'A race in vv mode leaves both',
    scenarios: ['race-vv'],
    judge: (run) => settles(run, settledWithinMs, 'several'),
  },
  {
    id: 'resolved',
    name: 'Who read all siblings settles them',
    scenarios: ['race-vv', 'halves-vv'],
    judge: (run) => settles(run, settledWithinMs, 'one'),
  },
  {
    id: 'loss',
    name: 'A race in lww mode leaves one',
    scenarios: ['race-lww'],
    judge: (run) => settles(run, settledWithinMs),
  },
  {
    id: 'healed',
    name: 'In vv mode all end up equal',
    scenarios: ['halves-vv', 'orders', 'in-flight', schedules.scenario],
    judge: (run) => settles(run, settledWithinMs),
  },
  {
    id: 'healed-lww',
    name: 'In lww mode all end up equal',
    scenarios: ['halves-lww'],
    judge: (run) => settles(run, settledWithinMs),
  },
  {
    id: 'truly',
    name: 'Reads are true and change nothing',
    scenarios: everywhere,
    judge: versionsReadTruly,
  },
  {
    id: 'context',
    name: 'Reads hand out the context',
    gold: true,
    scenarios: everywhere,
    judge: handsOutContext,
  },
  noScheduleBreaksIt,
]

/** Whether a read should have been answered with an error, and with which, is judged with what it should show. */
function withoutFailedReads({ trace, facts }: Run): Run {
  const operations = facts.operations.filter(
    ({ request, answer }) => request.type !== 'vv_read' || answer?.body.type !== 'error',
  )
  return { trace, facts: { ...facts, operations } }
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
  exhibit: 'race-vv',
  writes: 'vv_write',
  scenarios,
  checks,
  mistakes,
  schedules,
}

export default grader
