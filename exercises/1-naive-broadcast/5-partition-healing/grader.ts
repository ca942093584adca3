import { allKnownAfterHeal } from '../../../lib/check/values/known-after-heal.ts'
import type { Check, Grader, Mistake } from '../../../lib/grade/grader.ts'
import {
  broadcastAnswers as answers,
  broadcastContract as contract,
  broadcastWorkload as workload,
} from '../../../lib/scenario/broadcast.ts'
import {
  cutOffNodesAnswer,
  everyRequestIsAnswered,
  loneNodeKeepsValues,
  noValueIsPhantom,
  readsAreTrue,
} from '../../usual-checks.ts'
import { noScheduleBreaksIt } from '../../usual-schedules.ts'
import { answerWithinMs, calm, healWithinMs, intoCut, settled } from './bounds.ts'
import { boundedIntoCuts } from './checks/sends-into-cuts.ts'
import { settlesAfterHeal } from './checks/traffic-after-heal.ts'
import { calmWhileCut } from './checks/traffic-while-cut.ts'
import { blocksUntilAcked } from './mistakes/blocks-until-acked.ts'
import { fireAndForget } from './mistakes/fire-and-forget.ts'
import { givesUpRetrying } from './mistakes/gives-up-retrying.ts'
import { pushOnlyToOneSide } from './mistakes/push-only-to-one-side.ts'
import { retryStorm } from './mistakes/retry-storm.ts'
import { schedules } from './scenarios/schedules.ts'
import { scenarios, script } from './scenarios.ts'

const everywhere = scenarios.map(({ name }) => name)
const clusters = everywhere.filter((name) => name !== 'one-node')

const checks: Check[] = [
  cutOffNodesAnswer(clusters, answers, answerWithinMs),
  everyRequestIsAnswered(everywhere, answers),
  loneNodeKeepsValues(script),
  readsAreTrue(everywhere, workload),
  {
    id: 'healed',
    name: '5 s after the heal all know all',
    scenarios: clusters,
    judge: (run) => allKnownAfterHeal(run, workload, healWithinMs),
  },
  noValueIsPhantom(everywhere, workload),
  {
    id: 'into-the-cut',
    name: 'At most 3 tries a second into a cut',
    scenarios: clusters,
    judgesPartial: true,
    judge: (run) => boundedIntoCuts(run, workload, intoCut),
  },
  {
    id: 'calm',
    name: 'Few messages while a cut stands',
    gold: true,
    scenarios: clusters,
    judge: (run) => calmWhileCut(run, workload, calm),
  },
  {
    id: 'settled',
    name: 'Few bytes once it has healed',
    gold: true,
    scenarios: ['long-values'],
    judge: (run) => settlesAfterHeal(run, settled),
  },
  noScheduleBreaksIt,
]

/** In the order in which they are tried. */
const mistakes: Mistake[] = [blocksUntilAcked, retryStorm, pushOnlyToOneSide, givesUpRetrying, fireAndForget]

const grader: Grader = {
  contract,
  exhibit: 'line-in-two',
  writes: 'broadcast',
  scenarios,
  checks,
  mistakes,
  schedules,
}

export default grader
