import type { Check, Grader, Mistake } from '#checks'
import { replyWithinMs } from '#scenarios'
import { checkRemoveReplies } from '../../4-epidemic-crdts/2-twopset/checks/removals.ts'
import { availabilityCheck, repliesCheck, validReadsCheck } from '../../shared-checks.ts'
import { contract, replySchemas, workload } from './bounds.ts'
import { checkFinalState } from './checks/final-state.ts'
import { checkMessageGrowth } from './checks/message-growth.ts'
import { removesOnlyOneTag } from './mistakes/buries-one-tag.ts'
import { forgetsRemovals } from './mistakes/forgets-removals.ts'
import { laterClockWins } from './mistakes/later-clock-wins.ts'
import { mergesVectorsTooEarly } from './mistakes/merges-numbers-first.ts'
import { cannotReAdd } from './mistakes/removed-for-good.ts'
import { removesConcurrentAdds } from './mistakes/removes-by-name.ts'
import { reusedTags } from './mistakes/same-tag-again.ts'
import { scenarios } from './scenarios.ts'

const allScenarios = scenarios.map(({ name }) => name)

const checks: Check[] = [
  repliesCheck(allScenarios, replySchemas),
  availabilityCheck(['cut'], replySchemas, replyWithinMs),
  validReadsCheck(allScenarios, workload),
  {
    id: 'removes',
    name: 'Removes only present elements',
    scenarios: allScenarios,
    evaluate: (run) => checkRemoveReplies(run, workload),
  },
  {
    id: 'left',
    name: 'Converges within 5 s, and adds win',
    scenarios: allScenarios,
    evaluate: checkFinalState,
  },
  {
    id: 'short',
    name: "Tombstones don't accumulate",
    gold: true,
    scenarios: ['churn'],
    shrinkable: false,
    evaluate: checkMessageGrowth,
  },
]

const mistakes: Mistake[] = [
  laterClockWins,
  mergesVectorsTooEarly,
  reusedTags,
  cannotReAdd,
  removesOnlyOneTag,
  forgetsRemovals,
  removesConcurrentAdds,
]

const grader: Grader = { contract, featuredScenario: 'cut', writeType: 'add', scenarios, checks, mistakes }

export default grader
