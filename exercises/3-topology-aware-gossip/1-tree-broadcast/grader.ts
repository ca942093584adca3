import {
  type Check,
  checkDiameter,
  checkMaxDegree,
  checkSpanningTree,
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
import { maxNeighbors } from './bounds.ts'
import { checkMessageCount, checkOneCopyPerNode, checkTreeEdgesOnly } from './checks/copies.ts'
import { asymmetricNeighbors } from './mistakes/asymmetric-neighbours.ts'
import { childIndexOutOfBounds } from './mistakes/beyond-the-list.ts'
import { chainShapedTree } from './mistakes/chain.ts'
import { countsValues } from './mistakes/counts-values.ts'
import { cyclicOverlay } from './mistakes/cyclic-overlay.ts'
import { directToAll } from './mistakes/direct-to-all.ts'
import { duplicateCopies } from './mistakes/duplicate-copies.ts'
import { echoesToSender } from './mistakes/echoes-to-sender.ts'
import { usesOnlyTopologyEdges } from './mistakes/keeps-to-topology.ts'
import { forwardsOnlyDownward } from './mistakes/root-only-origin.ts'
import { sendsToItself } from './mistakes/sends-to-itself.ts'
import { starShapedTree } from './mistakes/star.ts'
import { treePerOrigin } from './mistakes/tree-per-origin.ts'
import { contract, replySchemas, scenarios, script } from './scenarios.ts'

const allScenarios = scenarios.map(({ name }) => name)
const clusterScenarios = allScenarios.filter((name) => name !== 'one-node')
/** Copies of 0 or "" can't be counted reliably: a 0 in a message might be a hop count. */
const countableScenarios = clusterScenarios.filter((name) => name !== 'odd-values')

const checks: Check[] = [
  repliesCheck(allScenarios, replySchemas),
  singleNodeValuesCheck(script),
  readYourWritesCheck(allScenarios, workload),
  {
    id: 'tree',
    name: 'Neighbors form a spanning tree',
    scenarios: clusterScenarios,
    acceptsPartialRuns: true,
    evaluate: checkSpanningTree,
  },
  {
    id: 'degree',
    name: `At most ${maxNeighbors} neighbors per node`,
    scenarios: clusterScenarios,
    acceptsPartialRuns: true,
    evaluate: (run) => checkMaxDegree(run, maxNeighbors),
  },
  {
    id: 'path',
    name: 'Diameter is at most 4 · ⌈log₂ n⌉',
    scenarios: clusterScenarios,
    acceptsPartialRuns: true,
    evaluate: checkDiameter,
  },
  {
    id: 'copies',
    name: 'Each node gets one copy of a value',
    scenarios: countableScenarios,
    acceptsPartialRuns: true,
    evaluate: checkOneCopyPerNode,
  },
  {
    id: 'edges',
    name: 'Values use only tree edges',
    scenarios: countableScenarios,
    acceptsPartialRuns: true,
    evaluate: checkTreeEdgesOnly,
  },
  {
    id: 'count',
    name: 'message_count counts copies sent',
    scenarios: countableScenarios,
    evaluate: checkMessageCount,
  },
  noLostValuesCheck(allScenarios, workload),
  noPhantomValuesCheck(allScenarios, workload),
]

const mistakes: Mistake[] = [
  usesOnlyTopologyEdges,
  childIndexOutOfBounds,
  sendsToItself,
  asymmetricNeighbors,
  cyclicOverlay,
  starShapedTree,
  chainShapedTree,
  forwardsOnlyDownward,
  directToAll,
  treePerOrigin,
  echoesToSender,
  duplicateCopies,
  countsValues,
]

const grader: Grader = {
  contract,
  replySchemas,
  featuredScenario: 'grid-25',
  playground: { nodes: 7 },
  writeType: 'broadcast',
  scenarios,
  checks,
  mistakes,
}

export default grader
