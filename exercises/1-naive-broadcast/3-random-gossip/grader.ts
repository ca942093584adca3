import {
  type Check,
  checkConvergenceDeadline,
  checkNoLostValues,
  type Finding,
  type Grader,
  type Mistake,
  type Run,
} from '#checks'
import {
  broadcastReplySchemas,
  broadcastContract as contract,
  fullMeshTopology,
  broadcastWorkload as workload,
} from '#scenarios'
import {
  neighborsOnlyCheck,
  noPhantomValuesCheck,
  repliesCheck,
  validReadsCheck,
} from '../../shared-checks.ts'
import { checkForwardRate } from './checks/forward-rate.ts'
import { checkIdleTraffic, getIdleWindow } from './checks/idle-traffic.ts'
import { debrief } from './debrief.ts'
import { awaitsEachPeer } from './mistakes/awaits-each-peer.ts'
import { fixedNeighbors } from './mistakes/fixed-neighbours.ts'
import { gossipsToSelf } from './mistakes/gossips-to-self.ts'
import { newestOnly } from './mistakes/newest-only.ts'
import { gossipsOnlyOnce } from './mistakes/one-shot.ts'
import { convergenceMs, forwardRateLimit, idleScenarios, problem, scenarios } from './scenarios.ts'

const allScenarios = scenarios.map(({ name }) => name)
const restartScenarios = ['restart', 'generated-restarts']

function checkConvergence(run: Run): Finding {
  const finding = checkConvergenceDeadline(run, workload, convergenceMs)
  return finding.kind === 'fails' ? finding : checkNoLostValues(run, workload)
}

const checks: Check[] = [
  repliesCheck(allScenarios, broadcastReplySchemas),
  validReadsCheck(allScenarios, workload),
  noPhantomValuesCheck(allScenarios, workload),
  neighborsOnlyCheck(allScenarios),
  {
    id: 'in-time',
    name: 'Converges within 5 s of the last write, despite loss and crashes',
    scenarios: allScenarios.filter((name) => !restartScenarios.includes(name)),
    evaluate: checkConvergence,
  },
  {
    id: 'relearns',
    name: 'Restarted nodes catch up within 5 s',
    scenarios: restartScenarios,
    evaluate: checkConvergence,
  },
  {
    id: 'rate',
    name: 'A node sends at most 18 messages in any second, not counting replies',
    scenarios: allScenarios,
    acceptsPartialRuns: true,
    evaluate: (run) => checkForwardRate(run, forwardRateLimit.maxForwards, forwardRateLimit.windowMs),
  },
  {
    id: 'quiet',
    name: 'Sends under 1 message/s per node after 10 s with no writes or restarts',
    isStar: true,
    scenarios: idleScenarios,
    evaluate: (run) => checkIdleTraffic(run, ...getIdleWindow(run), 1),
  },
]

const mistakes: Mistake[] = [gossipsToSelf, awaitsEachPeer, fixedNeighbors, gossipsOnlyOnce, newestOnly]

const grader: Grader = {
  contract,
  replySchemas: broadcastReplySchemas,
  featuredScenario: 'grid-5x5',
  playground: { topology: fullMeshTopology },
  writeType: 'broadcast',
  scenarios,
  checks,
  mistakes,
  problem,
  debrief,
}

export default grader
