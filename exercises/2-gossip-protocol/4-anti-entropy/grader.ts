import { type Check, checkConvergenceAfterHeal, type Grader, type Mistake } from '#checks'
import { broadcastWorkload as workload } from '#scenarios'
import { noPhantomValuesCheck, repliesCheck, validReadsCheck } from '../../shared-checks.ts'
import {
  contract,
  convergenceDeadlineMs,
  everyMs,
  idleBudget,
  repairBudgetFraction,
  replySchemas,
} from './bounds.ts'
import { checkDigests } from './checks/digests.ts'
import { checkExchangeInterval } from './checks/exchange-interval.ts'
import { checkIdleBandwidth } from './checks/idle-traffic.ts'
import { checkPushPull } from './checks/push-pull.ts'
import { checkRepairCost } from './checks/repair-cost.ts'
import { debrief } from './debrief.ts'
import { alwaysFullState } from './mistakes/always-full-state.ts'
import { ambiguousDigestEncoding } from './mistakes/ambiguous-digest-encoding.ts'
import { pullWithoutPush } from './mistakes/asks-and-never-tells.ts'
import { countAsDigest } from './mistakes/count-as-digest.ts'
import { oneWayMerge } from './mistakes/one-way-merge.ts'
import { orderDependentDigest } from './mistakes/order-dependent-digest.ts'
import { duplicatesChangeDigest } from './mistakes/repeat-changes-digest.ts'
import { staleDigest } from './mistakes/stale-digest.ts'
import { problem, scenarios } from './scenarios.ts'

const allScenarios = scenarios.map(({ name }) => name)
const clusterScenarios = ['few', 'halves', 'many', 'three-differ', 'generated']

const checks: Check[] = [
  repliesCheck(allScenarios, replySchemas),
  validReadsCheck(allScenarios, workload),
  {
    id: 'digests',
    name: 'Digests are equal exactly when the sets are; 1 and "1" differ',
    scenarios: allScenarios,
    evaluate: checkDigests,
  },
  // These two come before the convergence check, because missing or one-way exchanges would be the root cause.
  {
    id: 'pace',
    name: 'Starts an exchange at least every 500 ms, even if no peer replies',
    needsExactTiming: true,
    scenarios: clusterScenarios,
    evaluate: (run) => checkExchangeInterval(run, everyMs),
  },
  {
    id: 'both-ways',
    needsExactTiming: true,
    name: 'An exchange repairs both nodes, not just one',
    // In a small cluster, a correct program's pulls can always beat its pushes.
    scenarios: ['halves'],
    // The finding needs a dozen exchanges, so a shrunk run is barely smaller.
    shrinkable: false,
    evaluate: checkPushPull,
  },
  {
    id: 'equal',
    name: 'Converges within 5 s of a write, or of a partition healing',
    scenarios: clusterScenarios,
    evaluate: (run) => checkConvergenceAfterHeal(run, workload, convergenceDeadlineMs),
  },
  {
    id: 'in-sync',
    name: 'Sends at most 2,000 bytes/s per node while in sync, with 2,000 values',
    scenarios: ['few', 'many'],
    // A shrunk run would barely exceed the limit and understate the problem.
    shrinkable: false,
    evaluate: (run) => checkIdleBandwidth(run, idleBudget),
  },
  noPhantomValuesCheck(clusterScenarios, workload),
  {
    id: 'difference',
    name: "Repairs a 3-value difference in 2,000 with 20% of the set's bytes",
    isStar: true,
    scenarios: ['three-differ'],
    needsStrings: 'for-size',
    evaluate: (run) => checkRepairCost(run, repairBudgetFraction),
  },
]

const mistakes: Mistake[] = [
  orderDependentDigest,
  countAsDigest,
  ambiguousDigestEncoding,
  staleDigest,
  duplicatesChangeDigest,
  oneWayMerge,
  pullWithoutPush,
  alwaysFullState,
]

const grader: Grader = {
  contract,
  replySchemas,
  featuredScenario: 'halves',
  writeType: 'broadcast',
  scenarios,
  checks,
  mistakes,
  problem,
  debrief,
}

export default grader
