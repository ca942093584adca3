import { type Check, checkConvergenceAfterHeal, type Grader, type Mistake } from '#checks'
import { broadcastWorkload as workload } from '#scenarios'
import { noPhantomValuesCheck, repliesCheck, scriptCheck, validReadsCheck } from '../../shared-checks.ts'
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
import { checkIdleBandwidth, checkNoRedundantTransfers } from './checks/idle-traffic.ts'
import { checkPushPull } from './checks/push-pull.ts'
import { checkRepairCost } from './checks/repair-cost.ts'
import { alwaysFullState } from './mistakes/always-full-state.ts'
import { ambiguousDigestEncoding } from './mistakes/ambiguous-digest-encoding.ts'
import { pullWithoutPush } from './mistakes/asks-and-never-tells.ts'
import { countAsDigest } from './mistakes/count-as-digest.ts'
import { losesFalsyValues } from './mistakes/loses-falsy-values.ts'
import { oneWayMerge } from './mistakes/one-way-merge.ts'
import { orderDependentDigest } from './mistakes/order-dependent-digest.ts'
import { duplicatesChangeDigest } from './mistakes/repeat-changes-digest.ts'
import { staleDigest } from './mistakes/stale-digest.ts'
import { transferredCountsAll } from './mistakes/transferred-counts-all.ts'
import { script } from './scenarios/script.ts'
import { scenarios } from './scenarios.ts'

const allScenarios = scenarios.map(({ name }) => name)
const clusterScenarios = ['few', 'halves', 'many', 'three-differ', 'generated']

const checks: Check[] = [
  repliesCheck(allScenarios, replySchemas),
  validReadsCheck(allScenarios, workload),
  {
    id: 'digests',
    name: 'Digests uniquely identify sets',
    scenarios: ['digests', 'talk'],
    evaluate: checkDigests,
  },
  scriptCheck(script),
  // These two come before the convergence check, because missing or one-way exchanges would be the root cause.
  {
    id: 'pace',
    name: 'Starts an exchange every 500 ms',
    needsExactTiming: true,
    scenarios: clusterScenarios,
    evaluate: (run) => checkExchangeInterval(run, everyMs),
  },
  {
    id: 'both-ways',
    needsExactTiming: true,
    name: 'Syncs in both directions',
    // In a small cluster, a correct program's pulls can always beat its pushes.
    scenarios: ['halves'],
    // The finding needs a dozen exchanges, so a shrunk run is barely smaller.
    shrinkable: false,
    evaluate: checkPushPull,
  },
  {
    id: 'equal',
    name: 'Converges within 5 s',
    scenarios: clusterScenarios,
    evaluate: (run) => checkConvergenceAfterHeal(run, workload, convergenceDeadlineMs),
  },
  {
    id: 'digests-agree',
    name: 'Digests match after convergence',
    scenarios: clusterScenarios,
    evaluate: checkDigests,
  },
  {
    id: 'full-state',
    name: 'Sends values only on a mismatch',
    scenarios: ['few', 'many'],
    evaluate: (run) => checkNoRedundantTransfers(run, workload),
  },
  {
    id: 'in-sync',
    name: 'At most 2,000 bytes/s when in sync',
    scenarios: ['few', 'many'],
    // A shrunk run would barely exceed the limit and understate the problem.
    shrinkable: false,
    evaluate: (run) => checkIdleBandwidth(run, idleBudget),
  },
  noPhantomValuesCheck(clusterScenarios, workload),
  {
    id: 'difference',
    name: 'Repairs small differences cheaply',
    gold: true,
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
  losesFalsyValues,
  transferredCountsAll,
  oneWayMerge,
  pullWithoutPush,
  alwaysFullState,
]

const grader: Grader = {
  contract,
  // Another check validates the `digest_sync` reply.
  replySchemas: {
    ...replySchemas,
    digest_sync: {
      type: 'digest_sync_ok',
      fields: { match: 'boolean', transferred: 'integer', 'local_messages?': 'values' },
    },
  },
  featuredScenario: 'halves',
  writeType: 'broadcast',
  scenarios,
  checks,
  mistakes,
}

export default grader
