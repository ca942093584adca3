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
  singleNodeValuesCheck,
  validReadsCheck,
} from '../../shared-checks.ts'
import { scheduleSearchCheck } from '../../shared-schedules.ts'
import {
  healedTrafficLimit,
  healWithinMs,
  partitionTrafficLimit,
  replyWithinMs,
  retryLimits,
} from './bounds.ts'
import { checkPartitionTraffic } from './checks/partition-traffic.ts'
import { checkRetryRate } from './checks/retry-rate.ts'
import { checkTrafficAfterHeal } from './checks/traffic-after-heal.ts'
import { blocksUntilAcked } from './mistakes/blocks-until-acked.ts'
import { fireAndForget } from './mistakes/fire-and-forget.ts'
import { givesUpRetrying } from './mistakes/gives-up-retrying.ts'
import { retryStorm } from './mistakes/retry-storm.ts'
import { schedules } from './scenarios/schedules.ts'
import { scenarios, script } from './scenarios.ts'

const allScenarios = scenarios.map(({ name }) => name)
const clusterScenarios = allScenarios.filter((name) => name !== 'one-node')

const checks: Check[] = [
  availabilityCheck(clusterScenarios, broadcastReplySchemas, replyWithinMs),
  repliesCheck(allScenarios, broadcastReplySchemas),
  singleNodeValuesCheck(script),
  validReadsCheck(allScenarios, workload),
  {
    id: 'healed',
    name: 'Converges within 5 s of healing',
    scenarios: clusterScenarios,
    evaluate: (run) => checkConvergenceAfterHeal(run, workload, healWithinMs),
  },
  noPhantomValuesCheck(allScenarios, workload),
  {
    id: 'into-the-cut',
    name: 'At most 3 attempts/s per value',
    scenarios: clusterScenarios,
    acceptsPartialRuns: true,
    evaluate: (run) => checkRetryRate(run, workload, retryLimits),
  },
  {
    id: 'calm',
    name: 'Limits traffic during a partition',
    gold: true,
    // Between back-to-back partitions, a node may send a burst to catch up.
    scenarios: clusterScenarios.filter((name) => name !== 'generated'),
    evaluate: (run) => checkPartitionTraffic(run, workload, partitionTrafficLimit),
  },
  {
    id: 'settled',
    name: 'Uses little bandwidth once healed',
    gold: true,
    scenarios: ['long-values'],
    needsStrings: 'for-size',
    evaluate: (run) => checkTrafficAfterHeal(run, healedTrafficLimit),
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
  schedules,
}

export default grader
