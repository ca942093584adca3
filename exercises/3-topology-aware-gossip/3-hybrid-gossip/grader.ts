import {
  type Check,
  checkAckedValuesAfterHeal,
  checkConvergenceDeadline,
  checkNoLostValues,
  checkReplies,
  type Grader,
  type Mistake,
} from '#checks'
import { broadcastWorkload as workload } from '#scenarios'
import {
  noLostValuesCheck,
  noPhantomValuesCheck,
  readYourWritesCheck,
  singleNodeValuesCheck,
} from '../../shared-checks.ts'
import { allowance, answers, contract, hopMs, lazyFactor, repairMs, treeFactor, treeShare } from './bounds.ts'
import { deliveriesAgree, deliveriesAnswered } from './checks/delivery-info.ts'
import { arrivesByTree, costsLittle, fastAsTree, payloadWithin, treeIsTree } from './checks/hybrid-cost.ts'
import { hybridStatsAgree } from './checks/hybrid-stats.ts'
import { alwaysSaysTree } from './mistakes/always-says-tree.ts'
import { countsEveryArrival } from './mistakes/counts-every-arrival.ts'
import { givesUpOnPeers } from './mistakes/gives-up-on-peers.ts'
import { gossipForgetsHops } from './mistakes/gossip-forgets-hops.ts'
import { gossipOnly } from './mistakes/gossip-only.ts'
import { gossipsAlongTree } from './mistakes/gossips-along-tree.ts'
import { gossipsFreshValues } from './mistakes/gossips-fresh-values.ts'
import { hopsNotIncremented } from './mistakes/hops-not-incremented.ts'
import { lastArrivalWins } from './mistakes/last-arrival-wins.ts'
import { ownValuesLeftOut } from './mistakes/own-values-left-out.ts'
import { stopsTelling } from './mistakes/stops-telling.ts'
import { treeOnly } from './mistakes/tree-only.ts'
import { unnamedTree } from './mistakes/unnamed-tree.ts'
import { glance, scenarios, script } from './scenarios.ts'

const everywhere = scenarios.map(({ name }) => name)
const clusters = everywhere.filter((name) => name !== 'one-node')
const failing = ['crash-7', 'loss-25', 'cut-10']
const calm = everywhere.filter((name) => !failing.includes(name))

const checks: Check[] = [
  {
    id: 'answers',
    name: 'Replies to every request',
    scenarios: everywhere,
    evaluate(run) {
      const answered = checkReplies(run, answers)
      return answered.kind === 'fails' ? answered : deliveriesAnswered(run)
    },
  },
  singleNodeValuesCheck(script),
  readYourWritesCheck(everywhere, workload),
  noLostValuesCheck(calm, workload),
  {
    id: 'speed',
    name: 'Values arrive as fast as in a tree',
    scenarios: ['three', 'long-values', 'calm-25'],
    evaluate: (run) => fastAsTree(run, workload, hopMs),
  },
  {
    id: 'share',
    name: '95 % of values come by the tree',
    scenarios: ['long-values', 'calm-25'],
    evaluate(run) {
      const arrived = arrivesByTree(run, workload, treeShare)
      return arrived.kind === 'holds' ? treeIsTree(run, workload, treeFactor) : arrived
    },
  },
  {
    id: 'repaired',
    name: 'Faults are repaired within 15 s',
    scenarios: failing,
    slackMs: 250,
    evaluate(run) {
      const known = run.trace.plan.faults.some(({ kind }) => kind === 'partition')
        ? checkAckedValuesAfterHeal(run, workload, repairMs)
        : checkConvergenceDeadline(run, workload, repairMs)
      return known.kind === 'fails' ? known : checkNoLostValues(run, workload)
    },
  },
  {
    id: 'delivery',
    name: 'delivery_info says how a value came',
    scenarios: clusters,
    evaluate: deliveriesAgree,
  },
  {
    id: 'stats',
    name: 'hybrid_stats counts both ways',
    scenarios: clusters,
    evaluate: hybridStatsAgree,
  },
  {
    id: 'cost',
    name: 'All forwards stay within budget',
    scenarios: clusters,
    shrinkable: false,
    acceptsPartialRuns: true,
    evaluate: (run) => costsLittle(run, workload, allowance),
  },
  noPhantomValuesCheck(everywhere, workload),
  {
    id: 'lazy',
    name: 'Gossip sends no value needlessly',
    gold: true,
    scenarios: ['long-values'],
    evaluate: (run) => payloadWithin(run, workload, lazyFactor),
  },
]

/** In the order in which they are tried. */
const mistakes: Mistake[] = [
  gossipOnly,
  treeOnly,
  gossipsAlongTree,
  stopsTelling,
  givesUpOnPeers,
  unnamedTree,
  hopsNotIncremented,
  gossipForgetsHops,
  lastArrivalWins,
  alwaysSaysTree,
  gossipsFreshValues,
  ownValuesLeftOut,
  countsEveryArrival,
]

const grader: Grader = {
  contract,
  featuredScenario: 'calm-25',
  writeType: 'broadcast',
  scenarios,
  checks,
  mistakes,
  references: { plan: glance, programs: ['tree', 'gossip', 'hybrid'], limits: [] },
}

export default grader
