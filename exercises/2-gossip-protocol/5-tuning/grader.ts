import { type Check, checkConvergenceAfterHeal, type Grader, type Mistake } from '#checks'
import { broadcastWorkload as workload } from '#scenarios'
import { noPhantomValuesCheck, repliesCheck, validReadsCheck } from '../../shared-checks.ts'
import { contract, healWithinMs, limits, replySchemas, starPerOp } from './bounds.ts'
import { checkStats } from './checks/gossip-stats.ts'
import { checkLatency, checkMessagesPerOp } from './checks/load-cost.ts'
import { debrief } from './debrief.ts'
import { unbatchedFlooding } from './mistakes/floods.ts'
import { evictsPeersPermanently } from './mistakes/gives-up-on-peers.ts'
import { lossyUnderPartition } from './mistakes/lossy-under-partition.ts'
import { nanOnEmpty } from './mistakes/nan-on-empty.ts'
import { excessiveHopDelay } from './mistakes/too-lazy.ts'
import { problem, scenarios } from './scenarios.ts'

const allScenarios = scenarios.map(({ name }) => name)

const checks: Check[] = [
  repliesCheck(allScenarios, replySchemas),
  validReadsCheck(['few', 'cut-5'], workload),
  {
    id: 'stats',
    name: 'gossip_stats matches what the node really received, sent and stored',
    scenarios: ['few', 'cut-5', 'generated'],
    evaluate: checkStats,
  },
  {
    id: 'messages',
    name: 'Costs under 30 messages per request',
    scenarios: ['load'],
    shrinkable: false,
    acceptsPartialRuns: true,
    evaluate: (run) => checkMessagesPerOp(run, workload, limits.perOp),
  },
  {
    id: 'latency',
    name: 'Latency is under 400 ms for the median value, and 600 ms for all',
    scenarios: ['load'],
    shrinkable: false,
    evaluate: (run) => checkLatency(run, workload, limits),
  },
  {
    id: 'healed',
    name: 'Converges within 5 s of a partition healing, with 3 to 25 nodes',
    scenarios: allScenarios,
    evaluate: (run) => checkConvergenceAfterHeal(run, workload, healWithinMs),
  },
  noPhantomValuesCheck(allScenarios, workload),
  {
    id: 'gold',
    name: 'Costs under 5 messages per request, within the same latency limits',
    isStar: true,
    scenarios: ['load'],
    evaluate(run) {
      const finding = checkMessagesPerOp(run, workload, starPerOp)
      return finding.kind === 'fails' ? finding : checkLatency(run, workload, limits)
    },
  },
]

const mistakes: Mistake[] = [
  nanOnEmpty,
  unbatchedFlooding,
  excessiveHopDelay,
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
  problem,
  debrief,
}

export default grader
