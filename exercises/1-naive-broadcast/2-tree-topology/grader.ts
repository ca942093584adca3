import { type Check, checkNoEchoes, type Grader, type Mistake } from '#checks'
import {
  broadcastReplySchemas,
  broadcastContract as contract,
  broadcastWorkload as workload,
} from '#scenarios'
import {
  neighborsOnlyCheck,
  noLostValuesCheck,
  noPhantomValuesCheck,
  quiescenceCheck,
  readYourWritesCheck,
  repliesCheck,
  singleNodeValuesCheck,
} from '../../shared-checks.ts'
import { floodSchedules as schedules } from '../../shared-schedules.ts'
import { checkHopCount } from './checks/hop-count.ts'
import { checkSingleTree, checkTreeBudget } from './checks/spanning-tree.ts'
import { echoesToParent } from './mistakes/echoes-to-parent.ts'
import { inconsistentTrees } from './mistakes/inconsistent-trees.ts'
import { edgesOutsideTopology } from './mistakes/invented-edges.ts'
import { plainFlooding } from './mistakes/plain-flooding.ts'
import { storedAfterForwarding } from './mistakes/stored-late.ts'
import { treePerOrigin } from './mistakes/tree-per-origin.ts'
import { scenarios, script } from './scenarios.ts'

/** Far longer than a broadcast over the deepest tree in these scenarios, which takes 29 hops of 10 ms. */
const quietAfterMs = 2000
const allScenarios = scenarios.map(({ name }) => name)
const clusterScenarios = allScenarios.filter((name) => name !== 'one-node')

const checks: Check[] = [
  repliesCheck(allScenarios, broadcastReplySchemas),
  singleNodeValuesCheck(script),
  readYourWritesCheck(allScenarios, workload),
  noLostValuesCheck(allScenarios, workload),
  noPhantomValuesCheck(allScenarios, workload),
  quiescenceCheck(allScenarios, quietAfterMs),
  neighborsOnlyCheck(clusterScenarios),
  {
    id: 'forwards',
    name: 'Exactly n − 1 forwards per value',
    scenarios: clusterScenarios,
    acceptsPartialRuns: true,
    evaluate(run) {
      // An echo also exceeds the budget, but its finding is more specific.
      const echoFinding = checkNoEchoes(run, workload)
      return echoFinding.kind === 'fails' ? echoFinding : checkTreeBudget(run, workload)
    },
  },
  {
    id: 'one-tree',
    name: 'Uses a single spanning tree',
    scenarios: clusterScenarios,
    acceptsPartialRuns: true,
    evaluate: (run) => checkSingleTree(run, workload),
  },
  {
    id: 'hops',
    name: 'Delivers within 2 × radius hops',
    gold: true,
    scenarios: clusterScenarios,
    evaluate: (run) => checkHopCount(run, workload),
  },
]

const mistakes: Mistake[] = [
  plainFlooding,
  treePerOrigin,
  inconsistentTrees,
  echoesToParent,
  edgesOutsideTopology,
  storedAfterForwarding,
]

const grader: Grader = {
  contract,
  replySchemas: broadcastReplySchemas,
  featuredScenario: 'grid-5x5',
  writeType: 'broadcast',
  scenarios,
  checks,
  mistakes,
  schedules,
}

export default grader
