import type { Check, Grader, Mistake } from '#checks'
import { replyWithinMs } from '#scenarios'
import { checkRemoveReplies } from '../../4-epidemic-crdts/2-twopset/checks/removals.ts'
import { availabilityCheck, repliesCheck, validReadsCheck } from '../../shared-checks.ts'
import { answers, contract, workload } from './bounds.ts'
import { messagesStayShort } from './checks/message-growth.ts'
import { showsWhatIsLeft } from './checks/what-is-left.ts'
import { buriesOneTag } from './mistakes/buries-one-tag.ts'
import { forgetsRemovals } from './mistakes/forgets-removals.ts'
import { laterClockWins } from './mistakes/later-clock-wins.ts'
import { mergesNumbersFirst } from './mistakes/merges-numbers-first.ts'
import { removedForGood } from './mistakes/removed-for-good.ts'
import { removesByName } from './mistakes/removes-by-name.ts'
import { sameTagAgain } from './mistakes/same-tag-again.ts'
import { scenarios } from './scenarios.ts'

const everywhere = scenarios.map(({ name }) => name)

const checks: Check[] = [
  repliesCheck(everywhere, answers),
  availabilityCheck(['cut'], answers, replyWithinMs),
  validReadsCheck(everywhere, workload),
  {
    id: 'removes',
    name: 'Only what is shown can be removed',
    scenarios: everywhere,
    evaluate: (run) => checkRemoveReplies(run, workload),
  },
  {
    id: 'left',
    name: 'After 5 s all show what is left',
    scenarios: everywhere,
    evaluate: showsWhatIsLeft,
  },
  {
    id: 'short',
    name: 'Old removals cost nothing',
    gold: true,
    scenarios: ['churn'],
    shrinkable: false,
    evaluate: messagesStayShort,
  },
]

/** In the order in which they are tried. */
const mistakes: Mistake[] = [
  laterClockWins,
  mergesNumbersFirst,
  sameTagAgain,
  removedForGood,
  buriesOneTag,
  forgetsRemovals,
  removesByName,
]

const grader: Grader = { contract, featuredScenario: 'cut', writeType: 'add', scenarios, checks, mistakes }

export default grader
