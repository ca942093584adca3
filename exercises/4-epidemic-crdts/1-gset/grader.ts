import { allKnownAfterHeal } from '../../../lib/check/values/known-after-heal.ts'
import { countsWhatWasNew } from '../../../lib/check/values/merges.ts'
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
import { acksWithoutNumber } from './mistakes/acks-without-number.ts'
import { intersection } from './mistakes/intersection.ts'
import { listNotSet } from './mistakes/list-not-set.ts'
import { losesFalsyElements } from './mistakes/loses-falsy-elements.ts'
import { mergeNotGossiped } from './mistakes/merge-not-gossiped.ts'
import { neverGossips } from './mistakes/never-gossips.ts'
import { newCountOff } from './mistakes/new-count-off.ts'
import { noTimer } from './mistakes/no-timer.ts'
import { passesOnKnown } from './mistakes/passes-on-known.ts'
import { replacesOnMerge } from './mistakes/replaces-on-merge.ts'
import { stringlyElements } from './mistakes/stringly-elements.ts'
import { tellsOnce } from './mistakes/tells-once.ts'
import { laws } from './scenarios/histories.ts'
import { schedules } from './scenarios/schedules.ts'
import { script } from './scenarios/talk.ts'
import { scenarios } from './scenarios.ts'

const everywhere = scenarios.map(({ name }) => name)
const isolated = ['orders', 'handed-on']
const clusters = everywhere.filter((name) => name !== 'talk' && !isolated.includes(name))

const checks: Check[] = [
  everyRequestIsAnswered(everywhere, answers),
  cutOffNodesAnswer(everywhere, answers, answerWithinMs),
  {
    ...readsAreTrue(everywhere, workload),
    id: 'grows',
    name: 'Reads are true, nothing vanishes',
  },
  mergingLeavesNoTrace(isolated, laws),
  talkGoesAsScripted(script),
  noElementIsPhantom(everywhere, workload),
  replicasShowTheAcknowledged(everywhere, workload),
  {
    id: 'new-count',
    name: 'new_count counts what was new',
    scenarios: everywhere,
    judge: (run) => countsWhatWasNew(run, workload),
  },
  {
    id: 'equal',
    name: 'After 5 s all nodes hold the same',
    scenarios: clusters,
    judge: (run) => allKnownAfterHeal(run, workload, equalWithinMs),
  },
  noScheduleBreaksIt,
]

/** In the order in which they are tried. */
const mistakes: Mistake[] = [
  listNotSet,
  replacesOnMerge,
  intersection,
  stringlyElements,
  losesFalsyElements,
  newCountOff,
  passesOnKnown,
  mergeNotGossiped,
  neverGossips,
  acksWithoutNumber,
  tellsOnce,
  noTimer,
]

const grader: Grader = { contract, exhibit: 'halves', writes: 'add', scenarios, checks, mistakes, schedules }

export default grader
