import {
  type Check,
  checkAckedValuesAfterHeal,
  checkConvergenceAfterHeal,
  checkConvergenceDeadline,
  checkNoLostValues,
  type Grader,
  type Mistake,
} from '#checks'
import { broadcastWorkload as workload } from '#scenarios'
import { noPhantomValuesCheck, repliesCheck, scriptCheck, validReadsCheck } from '../../shared-checks.ts'
import { contract, defaults, getDeadlineMs, loss, recoveryMs, replySchemas } from './bounds.ts'
import { checkIdleTraffic } from './checks/idle-traffic.ts'
import { checkRoundInterval } from './checks/round-interval.ts'
import { checkRoundReplies } from './checks/round-replies.ts'
import { checkNewCounts } from './checks/sync-counts.ts'
import { awaitsEachPeer } from './mistakes/awaits-each-peer.ts'
import { configureIgnoredByRunningTimer } from './mistakes/configure-ignored-by-running-timer.ts'
import { newCountCountsAll } from './mistakes/new-count-counts-all.ts'
import { noTimer } from './mistakes/no-timer.ts'
import { pushesOnlyNew } from './mistakes/pushes-only-new.ts'
import { leakedTimers } from './mistakes/timer-drift-pileup.ts'
import { scenarios, script } from './scenarios.ts'

const allScenarios = scenarios.map(({ name }) => name)
const clusterScenarios = allScenarios.filter((name) => name !== 'talk')

const checks: Check[] = [
  repliesCheck(allScenarios, replySchemas),
  scriptCheck(script),
  validReadsCheck(allScenarios, workload),
  {
    id: 'new-count',
    name: 'new_count counts only new values',
    needsExactTiming: true,
    scenarios: allScenarios,
    evaluate: checkNewCounts,
  },
  {
    id: 'idle',
    name: 'Sends K syncs per round when idle',
    needsExactTiming: true,
    scenarios: clusterScenarios,
    acceptsPartialRuns: true,
    evaluate: (run) => checkIdleTraffic(run, defaults, 'gossip_sync'),
  },
  {
    id: 'asked-rounds',
    name: 'Runs a round on request',
    needsExactTiming: true,
    scenarios: allScenarios,
    evaluate: checkRoundReplies,
  },
  {
    id: 'rhythm',
    name: 'Keeps the round interval within 10%',
    needsExactTiming: true,
    scenarios: allScenarios.filter((name) => name !== 'one-active'),
    acceptsPartialRuns: true,
    evaluate: (run) => checkRoundInterval(run, defaults, 'gossip_sync'),
  },
  {
    id: 'timer-alone',
    name: 'Converges using only the timer',
    scenarios: ['timer-alone'],
    evaluate: (run) =>
      checkAckedValuesAfterHeal(
        run,
        workload,
        getDeadlineMs({ nodes: run.trace.plan.nodes.length, loss: 0 }),
      ),
  },
  {
    id: 'in-time',
    name: 'Converges despite message loss',
    scenarios: ['lossy-2', 'lossy-25', 'generated'],
    evaluate(run) {
      if (run.trace.plan.scenario === 'generated') return checkConvergenceAfterHeal(run, workload, recoveryMs)
      const { length: nodes } = run.trace.plan.nodes
      const finding = checkConvergenceDeadline(run, workload, getDeadlineMs({ nodes, loss }))
      return finding.kind === 'fails' ? finding : checkNoLostValues(run, workload)
    },
  },
  {
    id: 'late-join',
    name: 'Late joiners catch up',
    scenarios: ['late-join'],
    evaluate: (run) =>
      checkConvergenceDeadline(run, workload, getDeadlineMs({ nodes: run.trace.plan.nodes.length, loss: 0 })),
  },
  noPhantomValuesCheck(clusterScenarios, workload),
  {
    id: 'pull',
    name: 'Pulls missing values from peers',
    gold: true,
    scenarios: ['one-active'],
    evaluate: (run) =>
      checkAckedValuesAfterHeal(
        run,
        workload,
        getDeadlineMs({ nodes: run.trace.plan.nodes.length, active: 1 }),
      ),
  },
]

const mistakes: Mistake[] = [
  noTimer,
  awaitsEachPeer,
  configureIgnoredByRunningTimer,
  leakedTimers,
  pushesOnlyNew,
  newCountCountsAll,
]

const grader: Grader = {
  contract,
  // Another check validates the `gossip_sync` reply.
  replySchemas: {
    ...replySchemas,
    gossip_sync: { type: 'gossip_sync_ok', fields: { new_count: 'integer', 'messages?': 'values' } },
  },
  featuredScenario: 'lossy-25',
  writeType: 'broadcast',
  scenarios,
  checks,
  mistakes,
}

export default grader
