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
import { mostNeighbours } from './bounds.ts'
import { alongNamedEdges, countsAgree, oneCopyEach } from './checks/copies.ts'
import { asymmetricNeighbours } from './mistakes/asymmetric-neighbours.ts'
import { beyondTheList } from './mistakes/beyond-the-list.ts'
import { chain } from './mistakes/chain.ts'
import { countsValues } from './mistakes/counts-values.ts'
import { cyclicOverlay } from './mistakes/cyclic-overlay.ts'
import { directToAll } from './mistakes/direct-to-all.ts'
import { duplicateCopies } from './mistakes/duplicate-copies.ts'
import { echoesToSender } from './mistakes/echoes-to-sender.ts'
import { keepsToTopology } from './mistakes/keeps-to-topology.ts'
import { rootOnlyOrigin } from './mistakes/root-only-origin.ts'
import { sendsToItself } from './mistakes/sends-to-itself.ts'
import { star } from './mistakes/star.ts'
import { treePerOrigin } from './mistakes/tree-per-origin.ts'
import { answers, contract, scenarios, script } from './scenarios.ts'

const everywhere = scenarios.map(({ name }) => name)
const clusters = everywhere.filter((name) => name !== 'one-node')
/** 0 or "" in a message need not be the value: it may be a count of hops. */
const counted = clusters.filter((name) => name !== 'odd-values')

const checks: Check[] = [
  repliesCheck(everywhere, answers),
  singleNodeValuesCheck(script),
  readYourWritesCheck(everywhere, workload),
  {
    id: 'tree',
    name: 'The neighbours make one tree',
    scenarios: clusters,
    acceptsPartialRuns: true,
    evaluate: checkSpanningTree,
  },
  {
    id: 'degree',
    name: `No node has more than ${mostNeighbours} neighbours`,
    scenarios: clusters,
    acceptsPartialRuns: true,
    evaluate: (run) => checkMaxDegree(run, mostNeighbours),
  },
  {
    id: 'path',
    name: 'No way is longer than 4 · ⌈log₂ n⌉',
    scenarios: clusters,
    acceptsPartialRuns: true,
    evaluate: checkDiameter,
  },
  {
    id: 'copies',
    name: 'Each node gets one copy of a value',
    scenarios: counted,
    acceptsPartialRuns: true,
    evaluate: (run) => oneCopyEach(run, workload),
  },
  {
    id: 'edges',
    name: 'Values keep to the tree',
    scenarios: counted,
    acceptsPartialRuns: true,
    evaluate: (run) => alongNamedEdges(run, workload),
  },
  {
    id: 'count',
    name: 'message_count counts copies sent',
    scenarios: counted,
    evaluate: (run) => countsAgree(run, workload),
  },
  noLostValuesCheck(everywhere, workload),
  noPhantomValuesCheck(everywhere, workload),
]

/** In the order in which they are tried. */
const mistakes: Mistake[] = [
  keepsToTopology,
  beyondTheList,
  sendsToItself,
  asymmetricNeighbours,
  cyclicOverlay,
  star,
  chain,
  rootOnlyOrigin,
  directToAll,
  treePerOrigin,
  echoesToSender,
  duplicateCopies,
  countsValues,
]

const grader: Grader = {
  contract,
  featuredScenario: 'grid-25',
  writeType: 'broadcast',
  scenarios,
  checks,
  mistakes,
}

export default grader
