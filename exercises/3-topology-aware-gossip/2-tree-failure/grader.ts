import { type Check, checkBalancedTree, type Grader, type Mistake } from '#checks'
import { broadcastWorkload as workload } from '#scenarios'
import { noPhantomValuesCheck, readYourWritesCheck, repliesCheck } from '../../shared-checks.ts'
import { ackDeadlineMs, contract, deliveryDeadlineMs, maxNeighbors, replySchemas } from './bounds.ts'
import { checkAcksInTime } from './checks/acks-in-time.ts'
import { checkCatchUp, checkLiveNodesReached } from './checks/delivery-deadlines.ts'
import { checkFaultFreeCost, checkNoNeedlessSends } from './checks/fallback-cost.ts'
import { debrief } from './debrief.ts'
import { acksMissing } from './mistakes/acks-missing.ts'
import { fallbackOnlyToDeadChild } from './mistakes/fallback-only-to-dead-child.ts'
import { fallbackSkipsNodes } from './mistakes/fallback-stops-at-children.ts'
import { evictsNeighborPermanently } from './mistakes/never-forgives.ts'
import { timeoutNeverFires } from './mistakes/timeout-never-fires.ts'
import { prematureAck } from './mistakes/trusts-the-ack.ts'
import { problem, scenarios } from './scenarios.ts'

const allScenarios = scenarios.map(({ name }) => name)

const checks: Check[] = [
  repliesCheck(allScenarios, replySchemas),
  readYourWritesCheck(allScenarios, workload),
  {
    id: 'tree',
    name: 'Keeps one fixed tree, within the limits of 3.1',
    scenarios: allScenarios,
    evaluate: (run) => checkBalancedTree(run, maxNeighbors),
  },
  {
    id: 'cost',
    name: 'Without failures, a value crosses each tree edge once, and no other link',
    needsExactTiming: true,
    scenarios: ['no-faults'],
    acceptsPartialRuns: true,
    evaluate: checkFaultFreeCost,
  },
  {
    id: 'acks',
    name: 'Without failures, a node acks each value from a peer within 500 ms',
    scenarios: ['no-faults'],
    evaluate: (run) => checkAcksInTime(run, ackDeadlineMs),
  },
  {
    id: 'reached',
    name: 'Every live node gets each new value within 2 s, despite failures',
    scenarios: allScenarios,
    evaluate: (run) => checkLiveNodesReached(run, deliveryDeadlineMs),
  },
  noPhantomValuesCheck(allScenarios, workload),
  {
    id: 'no-resends',
    name: 'A crash causes no resends to nodes that already have the value',
    isStar: true,
    needsExactTiming: true,
    scenarios: ['one-dies'],
    evaluate: checkNoNeedlessSends,
  },
  {
    id: 'caught-up',
    name: 'Restarted nodes catch up within 2 s',
    isStar: true,
    scenarios: ['comes-back'],
    evaluate: (run) => checkCatchUp(run, deliveryDeadlineMs),
  },
]

const mistakes: Mistake[] = [
  acksMissing,
  evictsNeighborPermanently,
  timeoutNeverFires,
  fallbackOnlyToDeadChild,
  fallbackSkipsNodes,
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
  problem,
  debrief,
}

export default grader
