import { check, defineGrader, type Run, star, subjects } from '#checks'
import { checkRandomPeers } from '#gossip'
import {
  broadcastContract as contract,
  fullMeshTopology,
  broadcastReplySchemas as replySchemas,
} from '#scenarios'
import { checkConvergenceDeadline, checkNoLostValues, broadcastWorkload as workload } from '#sets'
import {
  readsAtOnceWithoutSideEffects,
  readsOnlyWrittenValues,
  repliesAsDocumented,
  sendsOnlyToNeighbors,
} from '../../../shared/checks.ts'
import { challenges } from './challenges.ts'
import { convergenceMs, idlePeriod, limitsForwardRate, limitsIdleTraffic } from './checks.ts'
import { debrief } from './debrief.ts'
import { example, problem } from './example.ts'
import { mistakes } from './mistakes.ts'
import { idleScenarios, limitRuns, scenarios } from './scenarios.ts'

const restartScenarios = ['restart', 'second-restart', 'generated-restarts']

const catchesUp = (run: Run) => checkConvergenceDeadline(run, workload, convergenceMs, 'restarted')

function* converges(run: Run) {
  yield checkConvergenceDeadline(run, workload, convergenceMs, 'never-restarted')
  // A restarted node that lacks a value is reported once, by its own check.
  if (catchesUp(run).kind !== 'fails') yield checkNoLostValues(run, workload)
}

/** Periodic gossip to random neighbors, with 20% message loss. Nodes crash for good, or restart with no state. */
export default defineGrader({
  contract,
  replySchemas,
  writeType: 'broadcast',
  replicas: { kind: 'value-set', workload },
  scenarios,
  limitRuns,
  featuredScenario: 'grid-5x5',
  checks: [
    repliesAsDocumented(replySchemas),
    readsAtOnceWithoutSideEffects(workload),
    readsOnlyWrittenValues(workload),
    sendsOnlyToNeighbors(),
    check('convergence', 'Converges within 5 s of the last write, despite loss and crashes', converges, {
      judges: subjects.writesToSpread('broadcast'),
      deadlineMs: convergenceMs,
    }),
    check('restart-recovery', 'Restarted nodes catch up within 5 s', catchesUp, {
      judges: subjects.all(subjects.writesToSpread('broadcast'), subjects.restarts),
      only: restartScenarios,
      deadlineMs: convergenceMs,
    }),
    check('random-peers', 'Picks new random neighbors for each round', checkRandomPeers, {
      judges: subjects.forwards,
      only: ['mesh-100'],
      modes: ['no-shrink', 'exact-timing'],
      picture: 'peers',
    }),
    check(
      'message-rate',
      'A node sends at most 18 messages in any second, not counting replies',
      limitsForwardRate,
      { judges: subjects.forwards, modes: ['traffic', 'partial-runs'] },
    ),
    star(
      'idle-traffic',
      'After 10 s with no writes and no node down, nodes average under one message per second',
      limitsIdleTraffic,
      { judges: idlePeriod, only: idleScenarios },
    ),
  ],
  teachesTopology: true,
  mistakes,
  problem,
  example,
  debrief,
  answers: [
    { task: '1.2', slug: 'split-tree' },
    { task: '1.1', slug: 'one-left-out' },
  ],
  challenges,
  playground: { topology: fullMeshTopology },
})
