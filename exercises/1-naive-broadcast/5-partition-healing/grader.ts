import { type Check, checkConvergenceAfterHeal, type Grader, type Mistake } from '#checks'
import {
  broadcastReplySchemas,
  broadcastContract as contract,
  lineTopology,
  broadcastWorkload as workload,
} from '#scenarios'
import {
  availabilityCheck,
  noPhantomValuesCheck,
  repliesCheck,
  validReadsCheck,
} from '../../shared-checks.ts'
import { scheduleSearchCheck } from '../../shared-schedules.ts'
import { healWithinMs, partitionTrafficLimit, replyWithinMs, retryLimit } from './bounds.ts'
import { checkPartitionTraffic } from './checks/partition-traffic.ts'
import { checkRetryRate } from './checks/retry-rate.ts'
import { debrief } from './debrief.ts'
import { blocksUntilAcked } from './mistakes/blocks-until-acked.ts'
import { fireAndForget } from './mistakes/fire-and-forget.ts'
import { givesUpRetrying } from './mistakes/gives-up-retrying.ts'
import { retryStorm } from './mistakes/retry-storm.ts'
import { schedules } from './scenarios/schedules.ts'
import { problem, scenarios } from './scenarios.ts'

const allScenarios = scenarios.map(({ name }) => name)

const checks: Check[] = [
  {
    ...availabilityCheck(allScenarios, broadcastReplySchemas, replyWithinMs),
    name: 'Replies within 1 s, even during a partition',
  },
  repliesCheck(allScenarios, broadcastReplySchemas),
  validReadsCheck(allScenarios, workload),
  {
    id: 'healed',
    name: 'Converges within 5 s of healing',
    scenarios: allScenarios,
    evaluate: (run) => checkConvergenceAfterHeal(run, workload, healWithinMs),
  },
  noPhantomValuesCheck(allScenarios, workload),
  {
    id: 'into-the-cut',
    name: 'Resends a value or message at most 20 times/s on a partitioned link',
    scenarios: allScenarios,
    acceptsPartialRuns: true,
    evaluate: (run) => checkRetryRate(run, workload, retryLimit),
  },
  {
    id: 'calm',
    name: 'Once writes stop, a partitioned node sends at most 10 messages/s',
    isStar: true,
    // Between back-to-back partitions, a node may send a burst to catch up.
    scenarios: allScenarios.filter((name) => name !== 'generated'),
    evaluate: (run) => checkPartitionTraffic(run, workload, partitionTrafficLimit),
  },
  scheduleSearchCheck,
]

const mistakes: Mistake[] = [blocksUntilAcked, retryStorm, givesUpRetrying, fireAndForget]

const grader: Grader = {
  contract,
  replySchemas: broadcastReplySchemas,
  featuredScenario: 'line-in-two',
  playground: { topology: lineTopology },
  writeType: 'broadcast',
  scenarios,
  checks,
  mistakes,
  problem,
  debrief,
  schedules,
}

export default grader
