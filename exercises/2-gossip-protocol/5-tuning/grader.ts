import { type Check, checkConvergenceAfterHeal, type Grader, type Mistake } from '#checks'
import { broadcastWorkload as workload } from '#scenarios'
import {
  noLostValuesCheck,
  noPhantomValuesCheck,
  repliesCheck,
  scriptCheck,
  validReadsCheck,
} from '../../shared-checks.ts'
import {
  contract,
  goldLimits,
  healWithinMs,
  minTrafficFactor,
  relaxedLimits,
  replySchemas,
  requiredLimits,
} from './bounds.ts'
import { checkTrafficIncrease } from './checks/configured-traffic.ts'
import { checkStats } from './checks/gossip-stats.ts'
import { checkLatency, checkMessagesPerOp } from './checks/load-cost.ts'
import { unbatchedFlooding } from './mistakes/floods.ts'
import { evictsPeersPermanently } from './mistakes/gives-up-on-peers.ts'
import { ignoresConfigure } from './mistakes/ignores-configure.ts'
import { lossyUnderPartition } from './mistakes/lossy-under-partition.ts'
import { nanOnEmpty } from './mistakes/nan-on-empty.ts'
import { excessiveHopDelay } from './mistakes/too-lazy.ts'
import { buildComparisonPlan, scenarios, script } from './scenarios.ts'

const allScenarios = scenarios.map(({ name }) => name)
const clusterScenarios = allScenarios.filter((name) => name !== 'talk')

const checks: Check[] = [
  repliesCheck(allScenarios, replySchemas),
  scriptCheck(script),
  validReadsCheck(['talk', 'few', 'knob'], workload),
  {
    id: 'stats',
    name: 'Reports accurate gossip_stats',
    scenarios: ['few', 'cut-5', 'knob', 'generated'],
    evaluate: checkStats,
  },
  {
    id: 'messages',
    name: 'Under 30 messages per request',
    scenarios: ['load'],
    shrinkable: false,
    acceptsPartialRuns: true,
    evaluate: (run) => checkMessagesPerOp(run, workload, requiredLimits.perOp),
  },
  {
    id: 'latency',
    name: 'Median latency < 400 ms, max < 600 ms',
    scenarios: ['load'],
    shrinkable: false,
    evaluate: (run) => checkLatency(run, workload, requiredLimits),
  },
  noLostValuesCheck(['few', 'load'], workload),
  {
    id: 'healed',
    name: 'Converges within 5 s of healing',
    scenarios: ['cut-5', 'generated'],
    evaluate: (run) => checkConvergenceAfterHeal(run, workload, healWithinMs),
  },
  {
    id: 'knob',
    name: 'configure changes the gossip rate',
    scenarios: ['knob'],
    shrinkable: false,
    evaluate: (run) => checkTrafficIncrease(run, minTrafficFactor),
  },
  noPhantomValuesCheck(clusterScenarios, workload),
  {
    id: 'gold',
    name: 'Under 5 messages per request',
    gold: true,
    scenarios: ['load'],
    evaluate(run) {
      const finding = checkMessagesPerOp(run, workload, goldLimits.perOp)
      return finding.kind === 'fails' ? finding : checkLatency(run, workload, goldLimits)
    },
  },
]

const mistakes: Mistake[] = [
  nanOnEmpty,
  unbatchedFlooding,
  excessiveHopDelay,
  ignoresConfigure,
  evictsPeersPermanently,
  lossyUnderPartition,
]

const grader: Grader = {
  contract,
  replySchemas,
  featuredScenario: 'load',
  writeType: 'broadcast',
  scenarios,
  checks,
  mistakes,
  references: {
    plan: buildComparisonPlan,
    programs: ['flood', 'tree', 'periodic', 'hybrid'],
    limits: [requiredLimits, relaxedLimits, goldLimits],
  },
}

export default grader
