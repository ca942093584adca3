import { type Check, checkConvergenceAfterHeal, type Grader, type Mistake } from '#checks'
import { convergeWithinMs, replyWithinMs } from '#scenarios'
import {
  ackedWritesVisibleCheck,
  availabilityCheck,
  mergeLawsCheck,
  noPhantomElementsCheck,
  repliesCheck,
  scriptCheck,
  validReadsCheck,
} from '../../shared-checks.ts'
import { scheduleSearchCheck } from '../../shared-schedules.ts'
import { answers, contract, workload } from './bounds.ts'
import { checkRemovedEverywhere, checkRemoveReplies, checkStaysRemoved } from './checks/removals.ts'
import { actsAsTwoPhaseSet } from './checks/two-phase-set.ts'
import { addWins } from './mistakes/add-wins.ts'
import { dropsEarlyTombstones } from './mistakes/drops-early-tombstones.ts'
import { neverGossips } from './mistakes/never-gossips.ts'
import { noTimer } from './mistakes/no-timer.ts'
import { plainDelete } from './mistakes/plain-delete.ts'
import { readdAfterRemove } from './mistakes/readd-after-remove.ts'
import { removePoisonsUnseen } from './mistakes/remove-poisons-unseen.ts'
import { removesAnything } from './mistakes/removes-anything.ts'
import { removesTwice } from './mistakes/removes-twice.ts'
import { tombstonesNotMerged } from './mistakes/tombstones-not-merged.ts'
import { laws } from './scenarios/histories.ts'
import { schedules } from './scenarios/schedules.ts'
import { script } from './scenarios/talk.ts'
import { scenarios } from './scenarios.ts'

const everywhere = scenarios.map(({ name }) => name)
const isolated = ['orders', 'any-history']
const clusters = everywhere.filter((name) => name !== 'talk' && !isolated.includes(name))

const checks: Check[] = [
  repliesCheck(everywhere, answers),
  {
    id: 'removes',
    name: 'Only what is shown can be removed',
    scenarios: everywhere,
    evaluate: (run) => checkRemoveReplies(run, workload),
  },
  availabilityCheck(everywhere, answers, replyWithinMs),
  validReadsCheck(everywhere, workload),
  mergeLawsCheck(['orders'], laws),
  scriptCheck(script),
  {
    id: 'any-history',
    name: 'Random requests give the right set',
    scenarios: isolated,
    evaluate: actsAsTwoPhaseSet,
  },
  noPhantomElementsCheck(everywhere, workload),
  ackedWritesVisibleCheck(everywhere, workload),
  {
    id: 'stays-removed',
    name: 'What was removed stays away',
    scenarios: everywhere,
    evaluate: (run) => checkStaysRemoved(run, workload),
  },
  {
    id: 'equal-removed',
    name: 'After 5 s removals are everywhere',
    scenarios: clusters,
    evaluate: (run) => checkRemovedEverywhere(run, workload, convergeWithinMs),
  },
  {
    id: 'equal-added',
    name: 'After 5 s additions are everywhere',
    scenarios: clusters,
    evaluate: (run) => checkConvergenceAfterHeal(run, workload, convergeWithinMs),
  },
  scheduleSearchCheck,
]

/** In the order in which they are tried. */
const mistakes: Mistake[] = [
  plainDelete,
  addWins,
  removePoisonsUnseen,
  removesAnything,
  removesTwice,
  readdAfterRemove,
  dropsEarlyTombstones,
  tombstonesNotMerged,
  neverGossips,
  noTimer,
]

const grader: Grader = {
  contract,
  featuredScenario: 'halves',
  writeType: 'add',
  scenarios,
  checks,
  mistakes,
  schedules,
}

export default grader
