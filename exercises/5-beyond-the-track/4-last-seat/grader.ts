import { type Check, findUnreadableStore, type Grader, holds, type Mistake } from '#checks'
import { repliesCheck, scriptCheck } from '../../shared-checks.ts'
import { contract, replySchemas } from './bounds.ts'
import { checkNoNegativeBalance } from './checks/balance.ts'
import {
  checkNoFalseRejections,
  checkNoOverselling,
  checkPartitionSales,
  checkSoldOut,
} from './checks/sales.ts'
import { nonIdempotentTransfers } from './mistakes/counts-each-gift.ts'
import { transfersNotDeducted } from './mistakes/gives-and-keeps.ts'
import { oneOwner } from './mistakes/one-owner.ts'
import { rejectsBeforePeersReply } from './mistakes/refuses-then-asks.ts'
import { sellsFromFullInventory } from './mistakes/sells-the-whole.ts'
import { noRebalancing } from './mistakes/shares-stay.ts'
import { scenarios, script } from './scenarios.ts'

/** The "rush" scenario checks only for overselling, so slow replies are allowed there. */
const standardScenarios = scenarios.map(({ name }) => name).filter((name) => name !== 'rush')
const clusterScenarios = standardScenarios.filter((name) => name !== 'talk')

const checks: Check[] = [
  repliesCheck(standardScenarios, replySchemas),
  {
    id: 'left',
    name: 'Balance queries are read-only',
    validatesReads: true,
    scenarios: standardScenarios,
    evaluate: (run) => findUnreadableStore(run) ?? holds,
  },
  scriptCheck(script),
  {
    id: 'oversold',
    name: 'Never oversells',
    scenarios: [...clusterScenarios, 'rush'],
    evaluate(run) {
      const finding = checkNoOverselling(run)
      return finding.kind === 'fails' ? finding : checkNoNegativeBalance(run)
    },
  },
  {
    id: 'refused',
    name: 'No rejections while seats remain',
    scenarios: ['one-door', 'three-seats'],
    evaluate: checkNoFalseRejections,
  },
  {
    id: 'cut-off',
    name: 'Sells its share during a partition',
    scenarios: ['cut', 'cut-doors'],
    evaluate: (run) => checkPartitionSales(run, 'per-node'),
  },
  {
    id: 'sold-out',
    name: 'Eventually sells every seat',
    scenarios: clusterScenarios,
    // Shrinking would leave fewer buyers than seats.
    shrinkable: false,
    evaluate: checkSoldOut,
  },
  {
    id: 'whole-side',
    name: 'Rebalances within a partition',
    gold: true,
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
  expectedStubFailure: 'oversold',
}

export default grader
