import { type Check, checkConvergenceAfterHeal, type Grader, type Mistake } from '#checks'
import {
  broadcastReplySchemas as answers,
  broadcastContract as contract,
  broadcastWorkload as workload,
} from '#scenarios'
import {
  availabilityCheck,
  noPhantomValuesCheck,
  repliesCheck,
  singleNodeValuesCheck,
  validReadsCheck,
} from '../../shared-checks.ts'
import { scheduleSearchCheck } from '../../shared-schedules.ts'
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
  availabilityCheck(clusters, answers, answerWithinMs),
  repliesCheck(everywhere, answers),
  singleNodeValuesCheck(script),
  validReadsCheck(everywhere, workload),
  {
    id: 'healed',
    name: '5 s after the heal all know all',
    scenarios: clusters,
    evaluate: (run) => checkConvergenceAfterHeal(run, workload, healWithinMs),
  },
  noPhantomValuesCheck(everywhere, workload),
  {
    id: 'into-the-cut',
    name: 'At most 3 tries a second into a cut',
    scenarios: clusters,
    acceptsPartialRuns: true,
    evaluate: (run) => boundedIntoCuts(run, workload, intoCut),
  },
  {
    id: 'calm',
    name: 'Few messages while a cut stands',
    gold: true,
    scenarios: clusters,
    evaluate: (run) => calmWhileCut(run, workload, calm),
  },
  {
    id: 'settled',
    name: 'Few bytes once it has healed',
    gold: true,
    scenarios: ['long-values'],
    evaluate: (run) => settlesAfterHeal(run, settled),
  },
  scheduleSearchCheck,
]

/** In the order in which they are tried. */
const mistakes: Mistake[] = [blocksUntilAcked, retryStorm, pushOnlyToOneSide, givesUpRetrying, fireAndForget]

const grader: Grader = {
  contract,
  featuredScenario: 'line-in-two',
  writeType: 'broadcast',
  scenarios,
  checks,
  mistakes,
  schedules,
}

export default grader
