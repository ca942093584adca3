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
  readYourWritesCheck,
  repliesCheck,
} from '../../shared-checks.ts'
import { floodSchedules as schedules } from '../../shared-schedules.ts'
import { checkHopCount } from './checks/hop-count.ts'
import { checkTreeBudget } from './checks/spanning-tree.ts'
import { debrief } from './debrief.ts'
import { echoesToParent } from './mistakes/echoes-to-parent.ts'
import { inconsistentTrees } from './mistakes/inconsistent-trees.ts'
import { edgesOutsideTopology } from './mistakes/invented-edges.ts'
import { plainFlooding } from './mistakes/plain-flooding.ts'
import { problem, scenarios } from './scenarios.ts'

const allScenarios = scenarios.map(({ name }) => name)

const checks: Check[] = [
  repliesCheck(allScenarios, broadcastReplySchemas),
  readYourWritesCheck(allScenarios, workload),
  noPhantomValuesCheck(allScenarios, workload),
  noLostValuesCheck(allScenarios, workload),
  neighborsOnlyCheck(allScenarios),
  {
    id: 'forwards',
    name: 'A value costs at most n − 1 forwards, for n nodes',
    scenarios: allScenarios,
    acceptsPartialRuns: true,
    evaluate(run) {
      // An echo also exceeds the budget, but its finding is more specific.
      const echoFinding = checkNoEchoes(run, workload)
      return echoFinding.kind === 'fails' ? echoFinding : checkTreeBudget(run, workload)
    },
  },
  {
    id: 'hops',
    name: 'Every value arrives within 2 × radius hops',
    isStar: true,
    scenarios: allScenarios,
    evaluate: (run) => checkHopCount(run, workload),
  },
]

const mistakes: Mistake[] = [plainFlooding, inconsistentTrees, echoesToParent, edgesOutsideTopology]

const grader: Grader = {
  contract,
  replySchemas: broadcastReplySchemas,
  featuredScenario: 'grid-5x5',
  writeType: 'broadcast',
  scenarios,
  checks,
  mistakes,
  problem,
  debrief,
  schedules,
}

export default grader
