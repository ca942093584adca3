import type { Check, Grader, Mistake, ReplySchemas } from '#checks'
import { broadcastReplySchemas, broadcastWorkload as workload } from '#scenarios'
import {
  neighborsOnlyCheck,
  noLostValuesCheck,
  noPhantomValuesCheck,
  readYourWritesCheck,
  repliesCheck,
} from '../../shared-checks.ts'
import { checkBatchContents, checkValuesUseBatches } from './checks/batches.ts'
import { checkDurability } from './checks/durability.ts'
import { checkMessageSavings } from './checks/message-savings.ts'
import { checkFlushDelay } from './checks/time-in-buffer.ts'
import { debrief } from './debrief.ts'
import { clearedBeforeAllSent } from './mistakes/cleared-before-all-sent.ts'
import { emptyFlushes } from './mistakes/empty-flushes.ts'
import { lostDuringAwait } from './mistakes/lost-while-waiting.ts'
import { noBatching } from './mistakes/no-batching.ts'
import { readMissesBuffer } from './mistakes/read-misses-buffer.ts'
import { senderMissesBatch } from './mistakes/senders-left-out.ts'
import { sizeOnlyFlush } from './mistakes/size-only-flush.ts'
import { flushTimerNotRestarted } from './mistakes/timer-kept.ts'
import { timerResetStarvation } from './mistakes/timer-reset-starvation.ts'
import { contract, problem, scenarios } from './scenarios.ts'

const replySchemas: ReplySchemas = {
  ...broadcastReplySchemas,
  configure: { type: 'configure_ok', fields: {} },
}

/**
 * Values reach a node for about 1.1 s. With a 50 ms delay, it sends each neighbor at most 22 timed batches, plus 20 full
 * ones for the 200 values. On the full mesh, that's 5 × 4 × (22 + 20) = 840 forwards, under the limit of 3,200 / 3 = 1,066.
 */
const savingsFactor = 3
/**
 * A node that skips redundant relays sends only its clients' values, in at most 21 timed batches: 5 × 4 × 21 = 420
 * forwards. A full batch adds 4, but needs ten consecutive values at one node, with probability (1/5)⁹ < 10⁻⁶.
 * Exceeding the limit of 3,200 / 7 = 457 would take ten of those in one run.
 */
const goldSavingsFactor = 7

const crashScenarios = ['crash-after-ack', 'generated-crash']
const faultFreeScenarios = scenarios.map(({ name }) => name).filter((name) => !crashScenarios.includes(name))

const checks: Check[] = [
  repliesCheck(faultFreeScenarios, replySchemas),
  readYourWritesCheck(faultFreeScenarios, workload),
  noPhantomValuesCheck(faultFreeScenarios, workload),
  noLostValuesCheck(faultFreeScenarios, workload),
  {
    id: 'batches',
    name: 'Forwards values only in batches of at most max_batch',
    scenarios: faultFreeScenarios,
    acceptsPartialRuns: true,
    evaluate(run) {
      const finding = checkBatchContents(run)
      return finding.kind === 'fails' ? finding : checkValuesUseBatches(run)
    },
  },
  {
    id: 'in-time',
    name: 'No value waits at a node longer than max_delay_ms',
    needsExactTiming: true,
    scenarios: faultFreeScenarios.filter((name) => name !== 'same-value-twice'),
    evaluate: checkFlushDelay,
  },
  neighborsOnlyCheck(faultFreeScenarios),
  {
    id: 'forwards',
    name: `At 200 values/s, sends at most 1/${savingsFactor} as many messages as a flood`,
    scenarios: ['complete-5'],
    // Tolerates extra lag in real-time runs, because a program that floods causes lag itself.
    slackMs: 250,
    acceptsPartialRuns: true,
    evaluate: (run) => checkMessageSavings(run, workload, savingsFactor),
  },
  {
    id: 'few-forwards',
    name: `At 200 values/s, sends at most 1/${goldSavingsFactor} as many messages as a flood`,
    isStar: true,
    scenarios: ['complete-5'],
    evaluate: (run) => checkMessageSavings(run, workload, goldSavingsFactor),
  },
  {
    id: 'survives-crash',
    name: 'Acknowledged values survive a crash',
    isStar: true,
    scenarios: crashScenarios,
    evaluate: (run) => checkDurability(run, workload),
  },
]

const mistakes: Mistake[] = [
  clearedBeforeAllSent,
  flushTimerNotRestarted,
  lostDuringAwait,
  senderMissesBatch,
  sizeOnlyFlush,
  noBatching,
  timerResetStarvation,
  readMissesBuffer,
  emptyFlushes,
]

const grader: Grader = {
  contract,
  replySchemas,
  featuredScenario: 'complete-5',
  writeType: 'broadcast',
  scenarios,
  checks,
  mistakes,
  problem,
  debrief,
}

export default grader
