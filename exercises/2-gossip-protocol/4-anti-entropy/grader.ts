import { allKnownAfterHeal } from '../../../lib/check/values/known-after-heal.ts'
import type { Check, Grader, Mistake } from '../../../lib/grade/grader.ts'
import { broadcastWorkload as workload } from '../../../lib/scenario/broadcast.ts'
import {
  everyRequestIsAnswered,
  noValueIsPhantom,
  readsAreTrue,
  talkGoesAsScripted,
} from '../../usual-checks.ts'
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
  everyRequestIsAnswered(everywhere, answers),
  readsAreTrue(everywhere, workload),
  {
    id: 'digests',
    name: 'Equal digests mean equal sets',
    scenarios: ['digests', 'talk'],
    judge: digestsTellSets,
  },
  talkGoesAsScripted(script),
  // Before what comes of it: where nobody asks, nobody learns.
  {
    id: 'pace',
    name: 'An exchange begins every 500 ms',
    byExactTime: true,
    scenarios: clusters,
    judge: (run) => beginsOften(run, everyMs),
  },
  {
    id: 'equal',
    name: 'After 5 s all nodes hold the same',
    scenarios: clusters,
    judge: (run) => allKnownAfterHeal(run, workload, equalWithinMs),
  },
  {
    id: 'digests-agree',
    name: 'In the end all digests agree',
    scenarios: clusters,
    judge: digestsTellSets,
  },
  {
    id: 'both-ways',
    byExactTime: true,
    name: 'Both sides learn in an exchange',
    scenarios: ['halves', 'many'],
    judge: learnsBothWays,
  },
  {
    id: 'full-state',
    name: 'Values travel only on a mismatch',
    scenarios: ['few', 'many'],
    judge: (run) => stateOnlyOnMismatch(run, workload),
  },
  {
    id: 'in-sync',
    name: 'In sync, 2,000 bytes a second',
    scenarios: ['few', 'many'],
    // With fewer values it would be a few bytes too many, and look like a trifle.
    shrinks: false,
    judge: (run) => cheapInSync(run, inSync),
  },
  noValueIsPhantom(clusters, workload),
  {
    id: 'difference',
    name: 'A small difference costs little',
    gold: true,
    scenarios: ['three-differ'],
    judge: (run) => costsByDifference(run, differenceShare),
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

const grader: Grader = { contract, exhibit: 'halves', writes: 'broadcast', scenarios, checks, mistakes }

export default grader
