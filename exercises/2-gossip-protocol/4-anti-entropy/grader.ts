import { type Check, checkConvergenceAfterHeal, type Grader, type Mistake } from '#checks'
import { broadcastWorkload as workload } from '#scenarios'
import { noPhantomValuesCheck, repliesCheck, scriptCheck, validReadsCheck } from '../../shared-checks.ts'
import { answers, contract, differenceShare, equalWithinMs, everyMs, inSync } from './bounds.ts'
import { costsByDifference } from './checks/cost-by-difference.ts'
import { digestsTellSets } from './checks/digests.ts'
import { beginsOften } from './checks/exchange-pace.ts'
import { learnsBothWays } from './checks/learns-both-ways.ts'
import { cheapInSync, stateOnlyOnMismatch } from './checks/traffic-in-sync.ts'
import { alwaysFullState } from './mistakes/always-full-state.ts'
import { ambiguousDigestEncoding } from './mistakes/ambiguous-digest-encoding.ts'
import { asksAndNeverTells } from './mistakes/asks-and-never-tells.ts'
import { countAsDigest } from './mistakes/count-as-digest.ts'
import { losesFalsyValues } from './mistakes/loses-falsy-values.ts'
import { oneWayMerge } from './mistakes/one-way-merge.ts'
import { orderDependentDigest } from './mistakes/order-dependent-digest.ts'
import { repeatChangesDigest } from './mistakes/repeat-changes-digest.ts'
import { staleDigest } from './mistakes/stale-digest.ts'
import { transferredCountsAll } from './mistakes/transferred-counts-all.ts'
import { script } from './scenarios/talk.ts'
import { scenarios } from './scenarios.ts'

const everywhere = scenarios.map(({ name }) => name)
const clusters = ['few', 'halves', 'many', 'three-differ']

const checks: Check[] = [
  repliesCheck(everywhere, answers),
  validReadsCheck(everywhere, workload),
  {
    id: 'digests',
    name: 'Equal digests mean equal sets',
    scenarios: ['digests', 'talk'],
    evaluate: digestsTellSets,
  },
  scriptCheck(script),
  // Before what comes of it: where nobody asks, nobody learns.
  {
    id: 'pace',
    name: 'An exchange begins every 500 ms',
    needsExactTiming: true,
    scenarios: clusters,
    evaluate: (run) => beginsOften(run, everyMs),
  },
  {
    id: 'equal',
    name: 'After 5 s all nodes hold the same',
    scenarios: clusters,
    evaluate: (run) => checkConvergenceAfterHeal(run, workload, equalWithinMs),
  },
  {
    id: 'digests-agree',
    name: 'In the end all digests agree',
    scenarios: clusters,
    evaluate: digestsTellSets,
  },
  {
    id: 'both-ways',
    needsExactTiming: true,
    name: 'Both sides learn in an exchange',
    scenarios: ['halves', 'many'],
    evaluate: learnsBothWays,
  },
  {
    id: 'full-state',
    name: 'Values travel only on a mismatch',
    scenarios: ['few', 'many'],
    evaluate: (run) => stateOnlyOnMismatch(run, workload),
  },
  {
    id: 'in-sync',
    name: 'In sync, 2,000 bytes a second',
    scenarios: ['few', 'many'],
    // With fewer values it would be a few bytes too many, and look like a trifle.
    shrinkable: false,
    evaluate: (run) => cheapInSync(run, inSync),
  },
  noPhantomValuesCheck(clusters, workload),
  {
    id: 'difference',
    name: 'A small difference costs little',
    gold: true,
    scenarios: ['three-differ'],
    evaluate: (run) => costsByDifference(run, differenceShare),
  },
]

/** In the order in which they are tried. */
const mistakes: Mistake[] = [
  orderDependentDigest,
  countAsDigest,
  ambiguousDigestEncoding,
  staleDigest,
  repeatChangesDigest,
  losesFalsyValues,
  transferredCountsAll,
  oneWayMerge,
  asksAndNeverTells,
  alwaysFullState,
]

const grader: Grader = {
  contract,
  featuredScenario: 'halves',
  writeType: 'broadcast',
  scenarios,
  checks,
  mistakes,
}

export default grader
