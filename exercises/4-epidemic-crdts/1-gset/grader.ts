import { type Check, checkConvergenceAfterHeal, checkNewCount, type Grader, type Mistake } from '#checks'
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
  repliesCheck(everywhere, answers),
  availabilityCheck(everywhere, answers, replyWithinMs),
  {
    ...validReadsCheck(everywhere, workload),
    id: 'grows',
    name: 'Reads are true, nothing vanishes',
  },
  mergeLawsCheck(isolated, laws),
  scriptCheck(script),
  noPhantomElementsCheck(everywhere, workload),
  ackedWritesVisibleCheck(everywhere, workload),
  {
    id: 'new-count',
    name: 'new_count counts what was new',
    scenarios: everywhere,
    evaluate: (run) => checkNewCount(run, workload),
  },
  {
    id: 'equal',
    name: 'After 5 s all nodes hold the same',
    scenarios: clusters,
    evaluate: (run) => checkConvergenceAfterHeal(run, workload, convergeWithinMs),
  },
  scheduleSearchCheck,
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
