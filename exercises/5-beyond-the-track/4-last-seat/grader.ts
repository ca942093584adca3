import type { Check, Grader, Mistake } from '#checks'
import { repliesCheck, scriptCheck } from '../../shared-checks.ts'
import { contract, replySchemas } from './bounds.ts'
import { checkBalanceReadable, checkNoNegativeBalance } from './checks/balance.ts'
import {
  checkNoFalseRejections,
  checkNoOverselling,
  checkPartitionSales,
  checkSoldOut,
} from './checks/sales.ts'
import { countsEachGift } from './mistakes/counts-each-gift.ts'
import { givesAndKeeps } from './mistakes/gives-and-keeps.ts'
import { oneOwner } from './mistakes/one-owner.ts'
import { refusesThenAsks } from './mistakes/refuses-then-asks.ts'
import { sellsTheWhole } from './mistakes/sells-the-whole.ts'
import { sharesStay } from './mistakes/shares-stay.ts'
import { takesOldCopies } from './mistakes/takes-old-copies.ts'
import { scenarios, script } from './scenarios.ts'

/** The "rush" scenario checks only for overselling, so slow replies are allowed there. */
const standardScenarios = scenarios.map(({ name }) => name).filter((name) => name !== 'rush')
const clusterScenarios = standardScenarios.filter((name) => name !== 'talk')

const checks: Check[] = [
  repliesCheck(standardScenarios, replySchemas),
  {
    id: 'left',
    name: 'Asking what is left changes nothing',
    validatesReads: true,
    scenarios: standardScenarios,
    evaluate: checkBalanceReadable,
  },
  scriptCheck(script),
  {
    id: 'oversold',
    name: 'No more is sold than there is',
    scenarios: [...clusterScenarios, 'rush'],
    evaluate(run) {
      const finding = checkNoOverselling(run)
      return finding.kind === 'fails' ? finding : checkNoNegativeBalance(run)
    },
  },
  {
    id: 'cut-off',
    name: 'Who is cut off sells its share',
    scenarios: ['cut', 'cut-doors'],
    evaluate: (run) => checkPartitionSales(run, 'per-node'),
  },
  {
    id: 'refused',
    name: 'Nobody is refused a free seat',
    scenarios: ['one-door', 'three-seats'],
    evaluate: checkNoFalseRejections,
  },
  {
    id: 'sold-out',
    name: 'In the end every seat is sold',
    scenarios: clusterScenarios,
    // Shrinking would leave fewer buyers than seats.
    shrinkable: false,
    evaluate: checkSoldOut,
  },
  {
    id: 'whole-side',
    name: 'A side sells all that it has',
    gold: true,
    scenarios: ['cut-doors'],
    evaluate: (run) => checkPartitionSales(run, 'pooled'),
  },
]

const mistakes: Mistake[] = [
  sellsTheWhole,
  oneOwner,
  givesAndKeeps,
  takesOldCopies,
  countsEachGift,
  refusesThenAsks,
  sharesStay,
]

const grader: Grader = {
  contract,
  featuredScenario: 'cut-doors',
  scenarios,
  checks,
  mistakes,
  expectedStubFailure: 'oversold',
}

export default grader
