import { type Check, checkNoEchoes, type Grader, type Mistake } from '#checks'
import {
  broadcastReplySchemas as answers,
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
import { withinTwiceRadius } from './checks/hops-to-all.ts'
import { oncePerTreeEdge, oneTreeForAll } from './checks/spanning-tree.ts'
import { echoesToParent } from './mistakes/echoes-to-parent.ts'
import { inconsistentTrees } from './mistakes/inconsistent-trees.ts'
import { inventedEdges } from './mistakes/invented-edges.ts'
import { plainFlooding } from './mistakes/plain-flooding.ts'
import { storedLate } from './mistakes/stored-late.ts'
import { treePerOrigin } from './mistakes/tree-per-origin.ts'
import { scenarios, script } from './scenarios.ts'

/** The deepest tree here has 29 hops of 10 ms; what still moves two seconds later will never stop by itself. */
const quietAfterMs = 2000
const everywhere = scenarios.map(({ name }) => name)
const clusters = everywhere.filter((name) => name !== 'one-node')

const checks: Check[] = [
  repliesCheck(everywhere, answers),
  singleNodeValuesCheck(script),
  readYourWritesCheck(everywhere, workload),
  noLostValuesCheck(everywhere, workload),
  noPhantomValuesCheck(everywhere, workload),
  quiescenceCheck(everywhere, quietAfterMs),
  neighborsOnlyCheck(clusters),
  {
    id: 'forwards',
    name: 'n − 1 forwards for each value',
    scenarios: clusters,
    acceptsPartialRuns: true,
    evaluate(run) {
      // A value that goes back is one forward too many, and the sentence about it says more.
      const back = checkNoEchoes(run, workload)
      return back.kind === 'fails' ? back : oncePerTreeEdge(run, workload)
    },
  },
  {
    id: 'one-tree',
    name: 'All messages cross one tree',
    scenarios: clusters,
    acceptsPartialRuns: true,
    evaluate: (run) => oneTreeForAll(run, workload),
  },
  {
    id: 'hops',
    name: 'At most 2 × radius hops to anybody',
    gold: true,
    scenarios: clusters,
    evaluate: (run) => withinTwiceRadius(run, workload),
  },
]

/** In the order in which they are tried. */
const mistakes: Mistake[] = [
  plainFlooding,
  treePerOrigin,
  inconsistentTrees,
  echoesToParent,
  inventedEdges,
  storedLate,
]

const grader: Grader = {
  contract,
  featuredScenario: 'grid-5x5',
  writeType: 'broadcast',
  scenarios,
  checks,
  mistakes,
  schedules,
}

export default grader
