import {
  type Check,
  checkAckedValuesAfterHeal,
  checkConvergenceDeadline,
  checkNoLostValues,
  checkReplies,
  checkScript,
  type Grader,
  type Mistake,
} from '#checks'
import { broadcastWorkload as workload } from '#scenarios'
import {
  noLostValuesCheck,
  noPhantomValuesCheck,
  readYourWritesCheck,
  repliesCheck,
  singleNodeValuesCheck,
} from '../../shared-checks.ts'
import {
  contract,
  hopMs,
  messageBudget,
  payloadFactor,
  repairMs,
  replySchemas,
  treeFactor,
  treeShare,
} from './bounds.ts'
import { checkDeliveryInfo, checkDeliveryInfoReplies } from './checks/delivery-info.ts'
import {
  checkMessageBudget,
  checkPayloadBytes,
  checkTreeLatency,
  checkTreeMessageCount,
  checkTreeShare,
} from './checks/hybrid-cost.ts'
import { checkHybridStats } from './checks/hybrid-stats.ts'
import { alwaysReportsTree } from './mistakes/always-says-tree.ts'
import { countsEveryArrival } from './mistakes/counts-every-arrival.ts'
import { evictsPeersPermanently } from './mistakes/gives-up-on-peers.ts'
import { gossipLosesHopCount } from './mistakes/gossip-forgets-hops.ts'
import { gossipOnly } from './mistakes/gossip-only.ts'
import { gossipsAlongTree } from './mistakes/gossips-along-tree.ts'
import { gossipRacesTree } from './mistakes/gossips-fresh-values.ts'
import { hopsNotIncremented } from './mistakes/hops-not-incremented.ts'
import { lastArrivalWins } from './mistakes/last-arrival-wins.ts'
import { oldValuesNotGossiped } from './mistakes/stops-telling.ts'
import { treeOnly } from './mistakes/tree-only.ts'
import { wrongTreeMessageType } from './mistakes/unnamed-tree.ts'
import { buildComparisonPlan, scenarios } from './scenarios.ts'
import { script } from './script.ts'

const allScenarios = scenarios.map(({ name }) => name)
const clusterScenarios = allScenarios.filter((name) => name !== 'one-node')
const faultScenarios = ['crash-7', 'generated', 'generated-large']
const faultFreeScenarios = allScenarios.filter((name) => !faultScenarios.includes(name))

const checks: Check[] = [
  {
    ...repliesCheck(allScenarios, replySchemas),
    evaluate(run) {
      const finding = checkReplies(run, replySchemas)
      return finding.kind === 'fails' ? finding : checkDeliveryInfoReplies(run)
    },
  },
  {
    ...singleNodeValuesCheck(script),
    evaluate(run) {
      // For a wrong count, prefer the finding that lists the deliveries.
      const [finding, stats] = [checkScript(run, script), checkHybridStats(run)]
      return finding.kind === 'fails' && stats.kind === 'fails' && stats.at <= finding.at ? stats : finding
    },
  },
  readYourWritesCheck(allScenarios, workload),
  noLostValuesCheck(faultFreeScenarios, workload),
  {
    id: 'speed',
    name: 'Delivers as fast as a tree',
    scenarios: ['three', 'long-values', 'calm-25'],
    evaluate: (run) => checkTreeLatency(run, hopMs),
  },
  {
    id: 'share',
    name: 'The tree delivers 95% of values',
    scenarios: ['long-values', 'calm-25'],
    evaluate(run) {
      const finding = checkTreeShare(run, treeShare)
      return finding.kind === 'holds' ? checkTreeMessageCount(run, treeFactor) : finding
    },
  },
  {
    id: 'repaired',
    name: 'Repairs losses within 15 s',
    scenarios: faultScenarios,
    slackMs: 250,
    evaluate(run) {
      const finding = run.trace.plan.faults.some(({ kind }) => kind === 'partition')
        ? checkAckedValuesAfterHeal(run, workload, repairMs)
        : checkConvergenceDeadline(run, workload, repairMs)
      return finding.kind === 'fails' ? finding : checkNoLostValues(run, workload)
    },
  },
  {
    id: 'delivery',
    name: 'delivery_info is accurate',
    scenarios: clusterScenarios,
    evaluate: checkDeliveryInfo,
  },
  {
    id: 'stats',
    name: 'hybrid_stats is accurate',
    scenarios: clusterScenarios,
    evaluate: checkHybridStats,
  },
  {
    id: 'cost',
    name: 'Stays within the message budget',
    scenarios: clusterScenarios,
    shrinkable: false,
    acceptsPartialRuns: true,
    evaluate: (run) => checkMessageBudget(run, messageBudget),
  },
  noPhantomValuesCheck(allScenarios, workload),
  {
    id: 'lazy',
    name: 'Gossip avoids redundant payloads',
    gold: true,
    scenarios: ['long-values'],
    needsStrings: 'for-size',
    evaluate: (run) => checkPayloadBytes(run, payloadFactor),
  },
]

const mistakes: Mistake[] = [
  gossipOnly,
  treeOnly,
  evictsPeersPermanently,
  oldValuesNotGossiped,
  gossipsAlongTree,
  wrongTreeMessageType,
  hopsNotIncremented,
  gossipLosesHopCount,
  lastArrivalWins,
  alwaysReportsTree,
  gossipRacesTree,
  countsEveryArrival,
]

const grader: Grader = {
  contract,
  // Another check validates the `delivery_info` reply.
  replySchemas: {
    ...replySchemas,
    delivery_info: {
      type: 'delivery_info_ok',
      fields: { value: 'value', delivered_via: 'string', hops: 'integer' },
    },
  },
  featuredScenario: 'calm-25',
  playground: { nodes: 7, defaults: { delivery_info: ({ existingValue }) => ({ value: existingValue }) } },
  writeType: 'broadcast',
  scenarios,
  checks,
  mistakes,
  references: { plan: buildComparisonPlan, programs: ['tree', 'gossip', 'hybrid'], limits: [] },
}

export default grader
