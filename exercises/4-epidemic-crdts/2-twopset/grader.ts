import { allKnownAfterHeal } from '../../../lib/check/values/known-after-heal.ts'
import type { Check, Grader, Mistake } from '../../../lib/grade/grader.ts'
import { answerWithinMs, equalWithinMs } from '../../../lib/scenario/replicas.ts'
import {
  cutOffNodesAnswer,
  everyRequestIsAnswered,
  mergingLeavesNoTrace,
  noElementIsPhantom,
  readsAreTrue,
  replicasShowTheAcknowledged,
  talkGoesAsScripted,
} from '../../usual-checks.ts'
import { noScheduleBreaksIt } from '../../usual-schedules.ts'
import { answers, contract, workload } from './bounds.ts'
import { removedEverywhere, removesTruly, staysRemoved } from './checks/removals.ts'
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
  everyRequestIsAnswered(everywhere, answers),
  {
    id: 'removes',
    name: 'Only what is shown can be removed',
    scenarios: everywhere,
    judge: (run) => removesTruly(run, workload),
  },
  cutOffNodesAnswer(everywhere, answers, answerWithinMs),
  readsAreTrue(everywhere, workload),
  mergingLeavesNoTrace(['orders'], laws),
  talkGoesAsScripted(script),
  {
    id: 'any-history',
    name: 'Random requests give the right set',
    scenarios: isolated,
    judge: actsAsTwoPhaseSet,
  },
  noElementIsPhantom(everywhere, workload),
  replicasShowTheAcknowledged(everywhere, workload),
  {
    id: 'stays-removed',
    name: 'What was removed stays away',
    scenarios: everywhere,
    judge: (run) => staysRemoved(run, workload),
  },
  {
    id: 'equal-removed',
    name: 'After 5 s removals are everywhere',
    scenarios: clusters,
    judge: (run) => removedEverywhere(run, workload, equalWithinMs),
  },
  {
    id: 'equal-added',
    name: 'After 5 s additions are everywhere',
    scenarios: clusters,
    judge: (run) => allKnownAfterHeal(run, workload, equalWithinMs),
  },
  noScheduleBreaksIt,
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

const grader: Grader = { contract, exhibit: 'halves', writes: 'add', scenarios, checks, mistakes, schedules }

export default grader
