import type { Check, Grader, Mistake } from '#checks'
import { repliesCheck, scriptCheck } from '../../shared-checks.ts'
import { contract, replySchemas } from './bounds.ts'
import { leftIsTold, neverOverdrawn } from './checks/left.ts'
import { neverOversells, refusesNobody, sellsOut, sidesSell } from './checks/sales.ts'
import { countsEachGift } from './mistakes/counts-each-gift.ts'
import { givesAndKeeps } from './mistakes/gives-and-keeps.ts'
import { oneOwner } from './mistakes/one-owner.ts'
import { refusesThenAsks } from './mistakes/refuses-then-asks.ts'
import { sellsTheWhole } from './mistakes/sells-the-whole.ts'
import { sharesStay } from './mistakes/shares-stay.ts'
import { takesOldCopies } from './mistakes/takes-old-copies.ts'
import { scenarios, script } from './scenarios.ts'

/** In the rush a program may be slow, as long as it doesn't oversell. */
const everywhere = scenarios.map(({ name }) => name).filter((name) => name !== 'rush')
const clusters = everywhere.filter((name) => name !== 'talk')

const checks: Check[] = [
  repliesCheck(everywhere, replySchemas),
  {
    id: 'left',
    name: 'Asking what is left changes nothing',
    validatesReads: true,
    scenarios: everywhere,
    evaluate: leftIsTold,
  },
  scriptCheck(script),
  {
    id: 'oversold',
    name: 'No more is sold than there is',
    scenarios: [...clusters, 'rush'],
    evaluate(run) {
      const sold = neverOversells(run)
      return sold.kind === 'fails' ? sold : neverOverdrawn(run)
    },
  },
  {
    id: 'cut-off',
    name: 'Who is cut off sells its share',
    scenarios: ['cut', 'cut-doors'],
    evaluate: (run) => sidesSell(run, 'where buyers come'),
  },
  {
    id: 'refused',
    name: 'Nobody is refused a free seat',
    scenarios: ['one-door', 'three-seats'],
    evaluate: refusesNobody,
  },
  {
    id: 'sold-out',
    name: 'In the end every seat is sold',
    scenarios: clusters,
    // Smaller, it would be a run to which fewer buyers come than there are seats.
    shrinkable: false,
    evaluate: sellsOut,
  },
  {
    id: 'whole-side',
    name: 'A side sells all that it has',
    gold: true,
    scenarios: ['cut-doors'],
    evaluate: (run) => sidesSell(run, 'all'),
  },
]

/** In the order in which they are tried. */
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
