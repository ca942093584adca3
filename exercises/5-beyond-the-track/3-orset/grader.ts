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
import { availabilityCheck, protocol, repliesCheck, validReadsCheck } from '../../shared-checks.ts'
import { contract, replySchemas, setSpec, workload } from './bounds.ts'
import { checkMessageGrowth } from './checks/message-growth.ts'
import { debrief } from './debrief.ts'
import { removesOnlyOneTag } from './mistakes/buries-one-tag.ts'
import { forgetsRemovals } from './mistakes/forgets-removals.ts'
import { laterClockWins } from './mistakes/later-clock-wins.ts'
import { mergesVectorsTooEarly } from './mistakes/merges-numbers-first.ts'
import { cannotReAdd } from './mistakes/removed-for-good.ts'
import { removesConcurrentAdds } from './mistakes/removes-by-name.ts'
import { reusedTags } from './mistakes/same-tag-again.ts'
import { problem, scenarios } from './scenarios.ts'

const allScenarios = scenarios.map(({ name }) => name)

const checks: Check[] = [
  repliesCheck(allScenarios, replySchemas),
  {
    ...validReadsCheck(allScenarios, workload),
    evaluate(run) {
      // A number that comes back as a string would otherwise look like a lost element.
      const finding = checkNoPhantoms(run, workload)
      return finding.kind === 'fails' ? finding : checkSetReads(run, setSpec)
    },
  },
  {
    ...protocol,
    rule: 'A remove replies remove_ok if the node has the element, and error 20 otherwise.',
    scenarios: allScenarios,
    evaluate: (run) => checkRemoveReplies(run, workload),
  },
  {
    ...availabilityCheck(allScenarios, replySchemas, replyWithinMs),
    name: 'Replies within 100 ms, even during a partition',
  },
  {
    id: 'left',
    name: 'Converges within 5 s of a write or of healing, and adds win',
    scenarios: allScenarios,
    evaluate: (run) => checkSetConvergence(run, setSpec),
  },
  {
    id: 'short',
    name: 'Messages grow by at most 50% as removals accumulate',
    isStar: true,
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
  problem,
  debrief,
}

export default grader
