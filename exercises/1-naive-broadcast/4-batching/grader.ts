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
import { acknowledgedSurvive } from './checks/acknowledged-survive.ts'
import { batchesFit, learnedFromBatches, noEmptyBatch } from './checks/batches.ts'
import { fewerThanFlooding } from './checks/fewer-than-flooding.ts'
import { showsAtOnce } from './checks/shown-at-once.ts'
import { reachesAllWithin } from './checks/spread-time.ts'
import { fullLeavesAtOnce, leavesInTime } from './checks/time-in-buffer.ts'
import { clearedBeforeAllSent } from './mistakes/cleared-before-all-sent.ts'
import { emptyFlushes } from './mistakes/empty-flushes.ts'
import { lostWhileWaiting } from './mistakes/lost-while-waiting.ts'
import { noBatching } from './mistakes/no-batching.ts'
import { readMissesBuffer } from './mistakes/read-misses-buffer.ts'
import { sendersLeftOut } from './mistakes/senders-left-out.ts'
import { sizeOnlyFlush } from './mistakes/size-only-flush.ts'
import { timerKept } from './mistakes/timer-kept.ts'
import { timerResetStarvation } from './mistakes/timer-reset-starvation.ts'
import { contract, scenarios, script } from './scenarios.ts'

const answers: ReplySchemas = { ...broadcastReplySchemas, configure: { type: 'configure_ok', fields: [] } }

/** With the usual limits; the slowest way over four hops, one neighbour told after the other, takes half of it. */
const everywhereWithinMs = 1000
/**
 * Values come to a node for little more than the second in which clients bring them, with the last hops 1.1 s. A node
 * that gathers for 50 ms sends each neighbour at most 22 batches in that time, and one more for every ten of the 200
 * values: where everybody tells everybody, 5 × 4 × (22 + 20) = 840 forwards. A third of flooding's 3,200 is 1,066.
 */
const timesFewer = 3
/**
 * Where nobody passes on what all have heard already, a node sends only its clients' values: at most 21 batches in the
 * second, 5 × 4 × 21 = 420 forwards, and 4 more for every ten values that meet at one node within 50 ms. Ten come in
 * all in that time, and the chance that nine follow the first to its node is (1/5)⁹ < 10⁻⁶; it would have to happen ten
 * times in a run to pass a seventh, 457.
 */
const timesFewerForGold = 7

const crashes = ['crash-after-ack', 'crash-in-stream']
const bursts = ['burst-of-9', 'burst-of-10', 'burst-of-11']
const faultless = scenarios.map(({ name }) => name).filter((name) => !crashes.includes(name))
const clusters = faultless.filter((name) => name !== 'one-node')

const checks: Check[] = [
  repliesCheck(faultless, answers),
  singleNodeValuesCheck(script),
  {
    ...validReadsCheck(faultless, workload),
    evaluate(run) {
      const shown = checkReads(run, workload)
      return shown.kind === 'fails' ? shown : showsAtOnce(run, workload)
    },
  },
  {
    ...noLostValuesCheck(faultless, workload),
    evaluate(run) {
      const lost = checkNoLostValues(run, workload)
      // Other limits may be long ones, and then a value takes its time.
      const isConfigured = run.index.operations.some(({ request }) => request.type === 'configure')
      return lost.kind === 'fails' || isConfigured ? lost : reachesAllWithin(run, everywhereWithinMs)
    },
  },
  noPhantomValuesCheck(faultless, workload),
  {
    id: 'batches',
    name: '1 to max_batch values in a batch',
    scenarios: clusters,
    acceptsPartialRuns: true,
    evaluate(run) {
      for (const finding of [batchesFit(run), noEmptyBatch(run)]) if (finding.kind === 'fails') return finding
      return learnedFromBatches(run)
    },
  },
  {
    id: 'full-at-once',
    name: 'A full buffer leaves at once',
    needsExactTiming: true,
    scenarios: [...bursts, 'configured'],
    evaluate: fullLeavesAtOnce,
  },
  {
    id: 'in-time',
    name: 'No value waits over max_delay_ms',
    needsExactTiming: true,
    scenarios: clusters.filter((name) => name !== 'same-value-twice'),
    evaluate: leavesInTime,
  },
  neighborsOnlyCheck(clusters),
  {
    id: 'forwards',
    name: `${timesFewer} times fewer forwards than a flood`,
    scenarios: ['complete-5'],
    // A flood makes the machine late by itself. Nodes that are too slow to fill batches also miss the deadline for values.
    slackMs: 250,
    acceptsPartialRuns: true,
    evaluate: (run) => fewerThanFlooding(run, workload, timesFewer),
  },
  {
    id: 'few-forwards',
    name: `${timesFewerForGold} times fewer forwards than a flood`,
    gold: true,
    scenarios: ['complete-5'],
    evaluate: (run) => fewerThanFlooding(run, workload, timesFewerForGold),
  },
  {
    id: 'survives-crash',
    name: 'Acknowledged values survive a crash',
    gold: true,
    scenarios: crashes,
    evaluate: (run) => acknowledgedSurvive(run, workload),
  },
]

/** In the order in which they are tried. */
const mistakes: Mistake[] = [
  clearedBeforeAllSent,
  timerKept,
  lostWhileWaiting,
  sendersLeftOut,
  sizeOnlyFlush,
  noBatching,
  timerResetStarvation,
  readMissesBuffer,
  emptyFlushes,
]

const grader: Grader = {
  contract,
  featuredScenario: 'complete-5',
  writeType: 'broadcast',
  scenarios,
  checks,
  mistakes,
}

export default grader
