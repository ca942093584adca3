import {
  type Check,
  checkAckedValuesAfterHeal,
  checkConvergenceAfterHeal,
  checkConvergenceDeadline,
  type Grader,
  type Mistake,
} from '#checks'
import { periodicContract, periodicReplySchemas, broadcastWorkload as workload } from '#scenarios'
import { noPhantomValuesCheck, repliesCheck, validReadsCheck } from '../../shared-checks.ts'
import { deadlineMs, defaults, pullDeadlineMs } from './bounds.ts'
import { checkIdleTraffic } from './checks/idle-traffic.ts'
import { checkRoundInterval } from './checks/round-interval.ts'
import { debrief } from './debrief.ts'
import { awaitsEachPeer } from './mistakes/awaits-each-peer.ts'
import { configureIgnoredByRunningTimer } from './mistakes/configure-ignored-by-running-timer.ts'
import { noTimer } from './mistakes/no-timer.ts'
import { pushesOnlyNew } from './mistakes/pushes-only-new.ts'
import { leakedTimers } from './mistakes/timer-drift-pileup.ts'
import { problem, scenarios } from './scenarios.ts'

const allScenarios = scenarios.map(({ name }) => name)

const checks: Check[] = [
  repliesCheck(allScenarios, periodicReplySchemas),
  validReadsCheck(allScenarios, workload),
  {
    id: 'idle',
    name: 'After converging, sends only rounds to K distinct peers, and replies',
    needsExactTiming: true,
    scenarios: allScenarios,
    acceptsPartialRuns: true,
    evaluate: (run) => checkIdleTraffic(run, defaults, 'gossip_sync'),
  },
  {
    id: 'rhythm',
    name: 'Runs a round every interval (±10%) from startup, even with no values',
    needsExactTiming: true,
    scenarios: allScenarios.filter((name) => name !== 'one-active'),
    acceptsPartialRuns: true,
    evaluate: (run) => checkRoundInterval(run, defaults, 'gossip_sync'),
  },
  {
    id: 'in-time',
    name: 'Converges within 5 s despite 30% message loss, and after partitions',
    scenarios: ['lossy-2', 'lossy-25', 'timer-alone', 'generated'],
    evaluate: (run) => checkConvergenceAfterHeal(run, workload, deadlineMs),
  },
  {
    id: 'late-join',
    name: 'A node that starts late catches up within 5 s',
    scenarios: ['late-join'],
    evaluate: (run) => checkConvergenceDeadline(run, workload, deadlineMs),
  },
  noPhantomValuesCheck(allScenarios, workload),
  {
    id: 'pull',
    name: 'Pulls too: converges within 16 s if only one node runs rounds',
    isStar: true,
    scenarios: ['one-active'],
    evaluate: (run) => checkAckedValuesAfterHeal(run, workload, pullDeadlineMs),
  },
]

const mistakes: Mistake[] = [
  noTimer,
  awaitsEachPeer,
  configureIgnoredByRunningTimer,
  leakedTimers,
  pushesOnlyNew,
]

const grader: Grader = {
  contract: periodicContract,
  replySchemas: periodicReplySchemas,
  featuredScenario: 'lossy-25',
  writeType: 'broadcast',
  scenarios,
  checks,
  mistakes,
  problem,
  debrief,
}

export default grader
