import {
  type Check,
  checkNoPhantoms,
  checkSetConvergence,
  checkSetReads,
  type Grader,
  type Mistake,
} from '#checks'
import { replyWithinMs } from '#scenarios'
import { checkRemoveReplies } from '../../4-epidemic-crdts/2-twopset/checks/removals.ts'
import { availabilityCheck, repliesCheck, validReadsCheck } from '../../shared-checks.ts'
import { contract, replySchemas, setSpec, workload } from './bounds.ts'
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
  availabilityCheck(allScenarios, replySchemas, replyWithinMs),
  {
    ...validReadsCheck(allScenarios, workload),
    evaluate(run) {
      // A number that comes back as a string would otherwise look like a lost element.
      const finding = checkNoPhantoms(run, workload)
      return finding.kind === 'fails' ? finding : checkSetReads(run, setSpec)
    },
  },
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
    evaluate: (run) => checkSetConvergence(run, setSpec),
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

const grader: Grader = {
  contract,
  replySchemas,
  featuredScenario: 'cut',
  writeType: 'add',
  scenarios,
  checks,
  mistakes,
}

export default grader
