import { check, defineGrader, type Run, star, subjects } from '#checks'
import { checkAckedValuesAfterHeal, checkConvergenceAfterHeal, broadcastWorkload as workload } from '#sets'
import {
  readsAtOnceWithoutSideEffects,
  readsOnlyWrittenValues,
  repliesAsDocumented,
} from '../../../shared/checks.ts'
import { fullLoad, healWithinMs, limits, limitsCost, limitsLatency, reportsStats } from './checks.ts'
import { debrief } from './debrief.ts'
import { example, problem } from './example.ts'
import { mistakes } from './mistakes.ts'
import { followsConfiguration } from './rounds.ts'
import { contract, limitRuns, replySchemas, scenarios } from './scenarios.ts'

const isCheap = (run: Run) => limitsCost(run, limits.perOp)
const isCheaperAndFast = (run: Run) => [
  ...limitsCost(run, limits.starPerOp),
  ...limitsLatency(run, limits.starPerOp),
]
const loadScenarios = ['load', 'load-partitioned']

/** A load ends before its last values are due, so a value that is still spreading at the end isn't lost. */
function converges(run: Run) {
  return loadScenarios.includes(run.plan.scenario)
    ? checkAckedValuesAfterHeal(run, workload, healWithinMs)
    : checkConvergenceAfterHeal(run, workload, healWithinMs)
}

/**
 * Tunable gossip within a budget. The `load` scenario has 25 nodes, 100 ms per hop and 100 requests/s, half of them reads.
 * Cost is messages between nodes, replies included, per client request. A value's latency lasts until every node has
 * it. `gossip_stats` reports a node's client broadcasts, its messages other than replies, their ratio, and its values.
 */
export default defineGrader({
  contract,
  replySchemas,
  writeType: 'broadcast',
  replicas: { kind: 'value-set', workload },
  scenarios,
  limitRuns,
  featuredScenario: 'load',
  checks: [
    repliesAsDocumented(replySchemas),
    readsAtOnceWithoutSideEffects(workload, { only: ['mesh-5', 'partition'] }),
    check('stats', 'gossip_stats matches what the node really received, sent and stored', reportsStats, {
      judges: subjects.replies('gossip_stats'),
      except: loadScenarios,
      modes: ['partial-runs'],
    }),
    check('message-cost', 'Costs under 30 messages per request, with or without a partition', isCheap, {
      judges: subjects.all(subjects.messages, fullLoad),
      only: loadScenarios,
      modes: ['traffic', 'no-shrink', 'partial-runs'],
    }),
    check(
      'latency',
      'Half of the values reach every node in under 400 ms, and all in under 600 ms',
      limitsLatency,
      {
        judges: subjects.all(subjects.writesToSpread('broadcast'), fullLoad),
        only: ['load'],
        modes: ['traffic', 'no-shrink'],
        picture: 'spread',
        expects: { latency: { maxMs: limits.maxMs, medianMs: limits.medianMs } },
      },
    ),
    check('convergence', 'Converges within 5 s of a partition healing, with 3 to 25 nodes', converges, {
      judges: subjects.writesToSpread('broadcast'),
      // Some of its settings are too slow for any deadline.
      except: ['configured'],
      deadlineMs: healWithinMs,
    }),
    check('configure', 'Rounds follow the fanout and interval of the last configure', followsConfiguration, {
      judges: subjects.replies('configure'),
      only: ['configured'],
      modes: ['exact-timing', 'no-shrink'],
    }),
    readsOnlyWrittenValues(workload),
    star('low-cost', 'Costs under 5 messages per request, within the same latency limits', isCheaperAndFast, {
      judges: subjects.all(subjects.messages, fullLoad),
      only: ['load'],
      modes: ['no-shrink'],
    }),
  ],
  mistakes,
  original: {
    name: "Fly.io's exercise 3d",
    test: { workload: 'broadcast', nodeCount: 25, timeLimit: 20, rate: 100, latency: 100 },
  },
  problem,
  example,
  debrief,
})
