import { neverBackToParent } from '../../../lib/check/network/echoes.ts'
import type { Check, Grader, Mistake } from '../../../lib/grade/grader.ts'
import {
  broadcastAnswers as answers,
  broadcastContract as contract,
  broadcastWorkload as workload,
} from '../../../lib/scenario/broadcast.ts'
import {
  everyRequestIsAnswered,
  loneNodeKeepsValues,
  networkFallsSilent,
  noValueIsLost,
  noValueIsPhantom,
  onlyNeighboursTalk,
  readsAreTrueOnceAcknowledged,
} from '../../usual-checks.ts'
import { floodSchedules as schedules } from '../../usual-schedules.ts'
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
  everyRequestIsAnswered(everywhere, answers),
  loneNodeKeepsValues(script),
  readsAreTrueOnceAcknowledged(everywhere, workload),
  noValueIsLost(everywhere, workload),
  noValueIsPhantom(everywhere, workload),
  networkFallsSilent(everywhere, quietAfterMs),
  onlyNeighboursTalk(clusters),
  {
    id: 'forwards',
    name: 'n − 1 forwards for each value',
    scenarios: clusters,
    judgesPartial: true,
    judge(run) {
      // A value that goes back is one forward too many, and the sentence about it says more.
      const back = neverBackToParent(run, workload)
      return back.kind === 'fails' ? back : oncePerTreeEdge(run, workload)
    },
  },
  {
    id: 'one-tree',
    name: 'All messages cross one tree',
    scenarios: clusters,
    judgesPartial: true,
    judge: (run) => oneTreeForAll(run, workload),
  },
  {
    id: 'hops',
    name: 'At most 2 × radius hops to anybody',
    gold: true,
    scenarios: clusters,
    judge: (run) => withinTwiceRadius(run, workload),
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
  exhibit: 'grid-5x5',
  writes: 'broadcast',
  scenarios,
  checks,
  mistakes,
  schedules,
}

export default grader
