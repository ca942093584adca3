import {
  type Check,
  checkNoLostValues,
  checkReads,
  type Grader,
  type Mistake,
  type ReplySchemas,
} from '#checks'
import { broadcastReplySchemas, broadcastWorkload as workload } from '#scenarios'
import {
  neighborsOnlyCheck,
  noLostValuesCheck,
  noPhantomValuesCheck,
  repliesCheck,
  singleNodeValuesCheck,
  validReadsCheck,
} from '../../shared-checks.ts'
import { checkBatchContents, checkNoEmptyBatches, checkValuesUseBatches } from './checks/batches.ts'
import { checkDurability } from './checks/durability.ts'
import { checkImmediateVisibility } from './checks/immediate-visibility.ts'
import { checkMessageSavings } from './checks/message-savings.ts'
import { checkPropagationTime } from './checks/propagation-time.ts'
import { checkFlushDelay, checkFlushWhenFull } from './checks/time-in-buffer.ts'
import { clearedBeforeAllSent } from './mistakes/cleared-before-all-sent.ts'
import { emptyFlushes } from './mistakes/empty-flushes.ts'
import { lostDuringAwait } from './mistakes/lost-while-waiting.ts'
import { noBatching } from './mistakes/no-batching.ts'
import { readMissesBuffer } from './mistakes/read-misses-buffer.ts'
import { senderMissesBatch } from './mistakes/senders-left-out.ts'
import { sizeOnlyFlush } from './mistakes/size-only-flush.ts'
import { flushTimerNotRestarted } from './mistakes/timer-kept.ts'
import { timerResetStarvation } from './mistakes/timer-reset-starvation.ts'
import { contract, scenarios, script } from './scenarios.ts'

const replySchemas: ReplySchemas = {
  ...broadcastReplySchemas,
  configure: { type: 'configure_ok', fields: {} },
}

/** Twice the worst case with the default limits: four hops, sending to neighbors sequentially. */
const maxPropagationMs = 1000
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
const clusterScenarios = faultFreeScenarios.filter((name) => name !== 'one-node')

const checks: Check[] = [
  repliesCheck(faultFreeScenarios, replySchemas),
  singleNodeValuesCheck(script),
  {
    ...validReadsCheck(faultFreeScenarios, workload),
    evaluate(run) {
      const finding = checkReads(run, workload)
      return finding.kind === 'fails' ? finding : checkImmediateVisibility(run, workload)
    },
  },
  {
    ...noLostValuesCheck(faultFreeScenarios, workload),
    evaluate(run) {
      const finding = checkNoLostValues(run, workload)
      // The deadline assumes the default limits.
      const isConfigured = run.index.operations.some(({ request }) => request.type === 'configure')
      return finding.kind === 'fails' || isConfigured ? finding : checkPropagationTime(run, maxPropagationMs)
    },
  },
  noPhantomValuesCheck(faultFreeScenarios, workload),
  {
    id: 'batches',
    name: 'Batches hold 1 to max_batch values',
    scenarios: clusterScenarios,
    acceptsPartialRuns: true,
    evaluate(run) {
      for (const finding of [checkBatchContents(run), checkNoEmptyBatches(run)])
        if (finding.kind === 'fails') return finding
      return checkValuesUseBatches(run)
    },
  },
  {
    id: 'full-at-once',
    name: 'Flushes a full buffer immediately',
    needsExactTiming: true,
    scenarios: ['burst-of-10', 'configured', 'generated'],
    evaluate: checkFlushWhenFull,
  },
  {
    id: 'in-time',
    name: 'Flushes within max_delay_ms',
    needsExactTiming: true,
    scenarios: clusterScenarios.filter((name) => name !== 'same-value-twice'),
    evaluate: checkFlushDelay,
  },
  neighborsOnlyCheck(clusterScenarios),
  {
    id: 'forwards',
    name: `At most 1/${savingsFactor} the cost of flooding`,
    scenarios: ['complete-5'],
    // Tolerates extra lag in real-time runs, because a program that floods causes lag itself.
    slackMs: 250,
    acceptsPartialRuns: true,
    evaluate: (run) => checkMessageSavings(run, workload, savingsFactor),
  },
  {
    id: 'few-forwards',
    name: `At most 1/${goldSavingsFactor} the cost of flooding`,
    gold: true,
    scenarios: ['complete-5'],
    evaluate: (run) => checkMessageSavings(run, workload, goldSavingsFactor),
  },
  {
    id: 'survives-crash',
    name: 'Acknowledged values survive a crash',
    gold: true,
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
}

export default grader
