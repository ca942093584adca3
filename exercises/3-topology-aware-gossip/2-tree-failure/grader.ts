import { type Check, checkBalancedTree, type Grader, type Mistake } from '#checks'
import { broadcastWorkload as workload } from '#scenarios'
import {
  noPhantomValuesCheck,
  readYourWritesCheck,
  repliesCheck,
  singleNodeValuesCheck,
} from '../../shared-checks.ts'
import { answers, contract, mostNeighbours, reachedWithinMs } from './bounds.ts'
import { ackCountsAgree } from './checks/ack-counts.ts'
import { acknowledgesInTime } from './checks/acks-in-time.ts'
import { boundedFallback, oncePerEdgeWhileNothingFails, settlesForGood } from './checks/fallback-cost.ts'
import { caughtUpAfterReturn, reachesTheLiving } from './checks/reaches-the-living.ts'
import { learnsInPlainSight } from './checks/values-as-themselves.ts'
import { acksMissing } from './mistakes/acks-missing.ts'
import { acksOnlyNew } from './mistakes/acks-only-new.ts'
import { countsNeighbours } from './mistakes/counts-neighbours.ts'
import { fallbackLeavesSomeOut } from './mistakes/fallback-leaves-some-out.ts'
import { fallbackOnlyToDeadChild } from './mistakes/fallback-only-to-dead-child.ts'
import { fallbackStopsAtChildren } from './mistakes/fallback-stops-at-children.ts'
import { forwardsTheFallback } from './mistakes/forwards-the-fallback.ts'
import { mixesUpTwins } from './mistakes/mixes-up-twins.ts'
import { neverForgives } from './mistakes/never-forgives.ts'
import { oneWaitPerNeighbour } from './mistakes/one-wait-per-neighbour.ts'
import { pendingKeepsTimedOut } from './mistakes/pending-keeps-timed-out.ts'
import { resendsForever } from './mistakes/resends-forever.ts'
import { slowCountsAsDeadTwice } from './mistakes/slow-counts-as-dead-twice.ts'
import { timedOutAddsUp } from './mistakes/timed-out-adds-up.ts'
import { timeoutNeverFires } from './mistakes/timeout-never-fires.ts'
import { trustsTheAck } from './mistakes/trusts-the-ack.ts'
import { scenarios, script } from './scenarios.ts'

const everywhere = scenarios.map(({ name }) => name)
const clusters = everywhere.filter((name) => name !== 'one-node')

const checks: Check[] = [
  repliesCheck(everywhere, answers),
  singleNodeValuesCheck(script),
  readYourWritesCheck(everywhere, workload),
  {
    id: 'tree',
    name: 'The tree stays, whoever fails',
    scenarios: clusters,
    evaluate: (run) => checkBalancedTree(run, mostNeighbours),
  },
  {
    id: 'acks',
    name: 'Values are acknowledged in 500 ms',
    scenarios: clusters,
    evaluate: (run) => acknowledgesInTime(run, workload),
  },
  {
    id: 'in-plain-sight',
    name: 'Values travel as themselves',
    scenarios: clusters,
    acceptsPartialRuns: true,
    evaluate: (run) => learnsInPlainSight(run, workload),
  },
  {
    id: 'cost',
    name: 'n − 1 messages, 2n per silent node',
    needsExactTiming: true,
    scenarios: clusters,
    acceptsPartialRuns: true,
    evaluate(run) {
      const undisturbed = oncePerEdgeWhileNothingFails(run, workload)
      return undisturbed.kind === 'fails' ? undisturbed : boundedFallback(run, workload)
    },
  },
  {
    id: 'reached',
    name: 'After 2 s all living nodes have it',
    scenarios: clusters,
    evaluate: (run) => reachesTheLiving(run, workload, reachedWithinMs),
  },
  {
    id: 'settled',
    name: 'After 2 s nobody sends it again',
    scenarios: clusters,
    acceptsPartialRuns: true,
    evaluate: (run) => settlesForGood(run, workload, reachedWithinMs),
  },
  {
    id: 'counts',
    name: 'The counts say what happened',
    needsExactTiming: true,
    scenarios: clusters,
    evaluate: (run) => ackCountsAgree(run, workload),
  },
  noPhantomValuesCheck(everywhere, workload),
  {
    id: 'caught-up',
    name: 'Who comes back learns old values',
    gold: true,
    scenarios: ['comes-back'],
    evaluate: (run) => caughtUpAfterReturn(run, workload, reachedWithinMs),
  },
]

/** In the order in which they are tried. */
const mistakes: Mistake[] = [
  acksMissing,
  mixesUpTwins,
  oneWaitPerNeighbour,
  resendsForever,
  slowCountsAsDeadTwice,
  timedOutAddsUp,
  neverForgives,
  countsNeighbours,
  timeoutNeverFires,
  fallbackOnlyToDeadChild,
  fallbackStopsAtChildren,
  fallbackLeavesSomeOut,
  forwardsTheFallback,
  pendingKeepsTimedOut,
  acksOnlyNew,
  trustsTheAck,
]

const grader: Grader = {
  contract,
  featuredScenario: 'one-dies',
  writeType: 'broadcast',
  scenarios,
  checks,
  mistakes,
}

export default grader
