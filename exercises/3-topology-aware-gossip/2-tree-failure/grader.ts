import { type Check, checkBalancedTree, type Grader, type Mistake } from '#checks'
import { broadcastWorkload as workload } from '#scenarios'
import {
  noPhantomValuesCheck,
  readYourWritesCheck,
  repliesCheck,
  singleNodeValuesCheck,
} from '../../shared-checks.ts'
import { contract, deliveryDeadlineMs, maxNeighbors, replySchemas } from './bounds.ts'
import { checkAckCounts } from './checks/ack-counts.ts'
import { checkAcksInTime } from './checks/acks-in-time.ts'
import { checkCatchUp, checkLiveNodesReached } from './checks/delivery-deadlines.ts'
import { checkFallbackCost, checkFaultFreeCost, checkResendsStop } from './checks/fallback-cost.ts'
import { checkValuesUnencoded } from './checks/unencoded-values.ts'
import { acksMissing } from './mistakes/acks-missing.ts'
import { acksOnlyNew } from './mistakes/acks-only-new.ts'
import { countsNeighbors } from './mistakes/counts-neighbours.ts'
import { fallbackSkipsNodes } from './mistakes/fallback-leaves-some-out.ts'
import { fallbackOnlyToDeadChild } from './mistakes/fallback-only-to-dead-child.ts'
import { fallbackStopsAtChildren } from './mistakes/fallback-stops-at-children.ts'
import { forwardsDirectMessages } from './mistakes/forwards-the-fallback.ts'
import { pendingKeyCollision } from './mistakes/mixes-up-twins.ts'
import { evictsNeighborPermanently } from './mistakes/never-forgives.ts'
import { onePendingValuePerNeighbor } from './mistakes/one-wait-per-neighbour.ts'
import { pendingKeepsTimedOut } from './mistakes/pending-keeps-timed-out.ts'
import { resendsForever } from './mistakes/resends-forever.ts'
import { cumulativeTimedOut } from './mistakes/timed-out-adds-up.ts'
import { timeoutNeverFires } from './mistakes/timeout-never-fires.ts'
import { prematureAck } from './mistakes/trusts-the-ack.ts'
import { scenarios, script } from './scenarios.ts'

const allScenarios = scenarios.map(({ name }) => name)
const clusterScenarios = allScenarios.filter((name) => name !== 'one-node')

const checks: Check[] = [
  repliesCheck(allScenarios, replySchemas),
  singleNodeValuesCheck(script),
  readYourWritesCheck(allScenarios, workload),
  {
    id: 'tree',
    name: 'Keeps the same tree after failures',
    scenarios: clusterScenarios,
    evaluate: (run) => checkBalancedTree(run, maxNeighbors),
  },
  {
    id: 'acks',
    name: 'Acks within 500 ms when healthy',
    scenarios: clusterScenarios,
    evaluate: checkAcksInTime,
  },
  {
    id: 'in-plain-sight',
    name: 'Sends values as plain JSON',
    scenarios: clusterScenarios,
    acceptsPartialRuns: true,
    evaluate: checkValuesUnencoded,
  },
  {
    id: 'cost',
    name: 'n − 1 messages + 2n per silent node',
    needsExactTiming: true,
    scenarios: clusterScenarios,
    acceptsPartialRuns: true,
    evaluate(run) {
      const faultFree = checkFaultFreeCost(run)
      return faultFree.kind === 'fails' ? faultFree : checkFallbackCost(run)
    },
  },
  {
    id: 'reached',
    name: 'Reaches all live nodes within 2 s',
    scenarios: clusterScenarios,
    evaluate: (run) => checkLiveNodesReached(run, deliveryDeadlineMs),
  },
  {
    id: 'settled',
    name: 'Stops resending after 2 s',
    scenarios: clusterScenarios,
    acceptsPartialRuns: true,
    evaluate: (run) => checkResendsStop(run, deliveryDeadlineMs),
  },
  {
    id: 'counts',
    name: 'Failure counters are accurate',
    needsExactTiming: true,
    scenarios: clusterScenarios,
    evaluate: checkAckCounts,
  },
  noPhantomValuesCheck(allScenarios, workload),
  {
    id: 'caught-up',
    name: 'Restarted nodes catch up',
    gold: true,
    scenarios: ['comes-back'],
    evaluate: (run) => checkCatchUp(run, deliveryDeadlineMs),
  },
]

const mistakes: Mistake[] = [
  acksMissing,
  pendingKeyCollision,
  onePendingValuePerNeighbor,
  resendsForever,
  cumulativeTimedOut,
  evictsNeighborPermanently,
  countsNeighbors,
  timeoutNeverFires,
  fallbackOnlyToDeadChild,
  fallbackStopsAtChildren,
  fallbackSkipsNodes,
  forwardsDirectMessages,
  pendingKeepsTimedOut,
  acksOnlyNew,
  prematureAck,
]

const grader: Grader = {
  contract,
  replySchemas,
  featuredScenario: 'one-dies',
  playground: { nodes: 7 },
  writeType: 'broadcast',
  scenarios,
  checks,
  mistakes,
}

export default grader
