import {
  type Check,
  checkAckedValuesAfterHeal,
  checkConvergenceDeadline,
  checkNoLostValues,
  type Grader,
  type Mistake,
} from '#checks'
import {
  broadcastContract as contract,
  broadcastReplySchemas as replySchemas,
  broadcastWorkload as workload,
} from '#scenarios'
import { noPhantomValuesCheck, readYourWritesCheck, repliesCheck } from '../../shared-checks.ts'
import {
  hopMs,
  messageBudget,
  payloadFactor,
  repairMs,
  treeFactor,
  treeShare,
  warmUpEndsAt,
} from './bounds.ts'
import {
  checkMessageBudget,
  checkPayloadBytes,
  checkTreeLatency,
  checkTreeMessageCount,
  checkTreeShare,
} from './checks/hybrid-cost.ts'
import { debrief } from './debrief.ts'
import { evictsPeersPermanently } from './mistakes/gives-up-on-peers.ts'
import { gossipOnly } from './mistakes/gossip-only.ts'
import { gossipsAlongTree } from './mistakes/gossips-along-tree.ts'
import { gossipRacesTree } from './mistakes/gossips-fresh-values.ts'
import { oldValuesNotGossiped } from './mistakes/stops-telling.ts'
import { treeOnly } from './mistakes/tree-only.ts'
import { wrongTreeMessageType } from './mistakes/unnamed-tree.ts'
import { problem, scenarios } from './scenarios.ts'

const allScenarios = scenarios.map(({ name }) => name)
const faultScenarios = ['crash-7', 'generated', 'generated-large']
const faultFreeScenarios = allScenarios.filter((name) => !faultScenarios.includes(name))

const cost = {
  id: 'cost',
  name: 'At most 1.5(n − 1) tree messages per value, plus 10/s per node to gossip',
  scenarios: faultFreeScenarios,
  shrinkable: false,
  acceptsPartialRuns: true,
}

const checks: Check[] = [
  repliesCheck(allScenarios, replySchemas),
  readYourWritesCheck(allScenarios, workload),
  {
    id: 'speed',
    name: 'Without faults, a value reaches every node in 4 · ⌈log₂ n⌉ × 25 ms',
    scenarios: faultFreeScenarios,
    evaluate: (run) => checkTreeLatency(run, hopMs, warmUpEndsAt),
  },
  {
    id: 'share',
    name: 'Without faults, the tree beats gossip to a node 95% of the time',
    scenarios: ['long-values', 'calm-25'],
    evaluate: (run) => checkTreeShare(run, treeShare, warmUpEndsAt),
  },
  { ...cost, evaluate: (run) => checkTreeMessageCount(run, treeFactor, warmUpEndsAt) },
  { ...cost, evaluate: (run) => checkMessageBudget(run, messageBudget, warmUpEndsAt) },
  {
    id: 'repaired',
    name: 'Repairs every loss within 15 s of the last write or heal',
    scenarios: faultScenarios,
    slackMs: 250,
    evaluate(run) {
      const finding = run.trace.plan.faults.some(({ kind }) => kind === 'partition')
        ? checkAckedValuesAfterHeal(run, workload, repairMs)
        : checkConvergenceDeadline(run, workload, repairMs)
      return finding.kind === 'fails' ? finding : checkNoLostValues(run, workload)
    },
  },
  noPhantomValuesCheck(allScenarios, workload),
  {
    id: 'lazy',
    name: 'Sends at most 1.2 times the value bytes that the tree alone needs',
    isStar: true,
    scenarios: ['long-values'],
    needsStrings: 'for-size',
    evaluate: (run) => checkPayloadBytes(run, payloadFactor, warmUpEndsAt),
  },
]

const mistakes: Mistake[] = [
  gossipOnly,
  treeOnly,
  evictsPeersPermanently,
  oldValuesNotGossiped,
  gossipsAlongTree,
  wrongTreeMessageType,
  gossipRacesTree,
]

const grader: Grader = {
  contract,
  replySchemas,
  featuredScenario: 'calm-25',
  playground: { nodes: 7 },
  writeType: 'broadcast',
  scenarios,
  checks,
  mistakes,
  problem,
  debrief,
}

export default grader
