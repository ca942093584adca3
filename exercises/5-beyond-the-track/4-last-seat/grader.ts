import { type Check, findUnreadableStore, type Grader, holds, type Mistake } from '#checks'
import { protocol, repliesCheck, scriptCheck } from '../../shared-checks.ts'
import { contract, replySchemas } from './bounds.ts'
import { checkNoNegativeBalance } from './checks/balance.ts'
import {
  checkNoFalseRejections,
  checkNoOverselling,
  checkPartitionSales,
  checkSoldOut,
} from './checks/sales.ts'
import { debrief } from './debrief.ts'
import { nonIdempotentTransfers } from './mistakes/counts-each-gift.ts'
import { transfersNotDeducted } from './mistakes/gives-and-keeps.ts'
import { oneOwner } from './mistakes/one-owner.ts'
import { rejectsBeforePeersReply } from './mistakes/refuses-then-asks.ts'
import { sellsFromFullInventory } from './mistakes/sells-the-whole.ts'
import { noRebalancing } from './mistakes/shares-stay.ts'
import { problem, scenarios, script } from './scenarios.ts'

/** The "rush" scenario checks only for overselling, so slow replies are allowed there. */
const standardScenarios = scenarios.map(({ name }) => name).filter((name) => name !== 'rush')
const clusterScenarios = standardScenarios.filter((name) => name !== 'talk')

const checks: Check[] = [
  repliesCheck(standardScenarios, replySchemas),
  {
    ...protocol,
    rule: "`left` returns the node's balance at once, from memory, without changing any state.",
    validatesReads: true,
    scenarios: standardScenarios,
    evaluate: (run) => findUnreadableStore(run) ?? holds,
  },
  { ...scriptCheck(script), ...protocol },
  {
    id: 'oversold',
    name: 'Never oversells, and no balance goes below zero',
    scenarios: [...clusterScenarios, 'rush'],
    evaluate(run) {
      const finding = checkNoOverselling(run)
      return finding.kind === 'fails' ? finding : checkNoNegativeBalance(run)
    },
  },
  {
    id: 'refused',
    name: 'Without faults, a lone buyer gets a seat if any node has one left',
    scenarios: ['one-door', 'three-seats'],
    evaluate: checkNoFalseRejections,
  },
  {
    id: 'cut-off',
    name: 'Each node can sell its share during a partition',
    scenarios: ['cut', 'cut-doors'],
    evaluate: (run) => checkPartitionSales(run, 'per-node'),
  },
  {
    id: 'sold-out',
    name: 'Sells every seat if buyers keep coming after the network heals',
    scenarios: clusterScenarios,
    // Shrinking would leave fewer buyers than seats.
    shrinkable: false,
    evaluate: checkSoldOut,
  },
  {
    id: 'whole-side',
    name: 'During a partition, one node can sell all the seats on its side',
    isStar: true,
    scenarios: ['cut-doors'],
    evaluate: (run) => checkPartitionSales(run, 'pooled'),
  },
]

const mistakes: Mistake[] = [
  sellsFromFullInventory,
  oneOwner,
  transfersNotDeducted,
  nonIdempotentTransfers,
  rejectsBeforePeersReply,
  noRebalancing,
]

const grader: Grader = {
  contract,
  replySchemas,
  featuredScenario: 'cut-doors',
  playground: { mainRequest: 'buy' },
  scenarios,
  checks,
  mistakes,
  problem,
  debrief,
  expectedStubFailure: 'oversold',
}

export default grader
