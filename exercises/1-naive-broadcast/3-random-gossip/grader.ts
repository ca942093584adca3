import {
  type Check,
  checkConvergenceDeadline,
  checkNoLostValues,
  type Finding,
  type Grader,
  holds,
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
  noPhantomValuesCheck,
  repliesCheck,
  singleNodeValuesCheck,
  validReadsCheck,
} from '../../shared-checks.ts'
import { checkForwardRate } from './checks/forward-rate.ts'
import { checkIdleTraffic } from './checks/idle-traffic.ts'
import { checkIndependentPeers, checkUniformPeers, checkUniformPositions } from './checks/peer-choice.ts'
import { checkRecipients } from './checks/recipients.ts'
import { checkRoundInterval } from './checks/round-interval.ts'
import { checkDistinctPeers, checkFanout } from './checks/round-peers.ts'
import { awaitsEachPeer } from './mistakes/awaits-each-peer.ts'
import { biasedShuffle } from './mistakes/biased-shuffle.ts'
import { fixedNeighbors } from './mistakes/fixed-neighbours.ts'
import { gossipsToSelf } from './mistakes/gossips-to-self.ts'
import { newestOnly } from './mistakes/newest-only.ts'
import { gossipsOnlyOnce } from './mistakes/one-shot.ts'
import { samplesWithReplacement } from './mistakes/with-replacement.ts'
import { getLoadWindow } from './scenarios/load.ts'
import { convergenceMs, forwardRateLimit, quietAfterMs, quietForMs, scenarios, script } from './scenarios.ts'

const roundLimits = { intervalMs: 200, minPeers: 2, maxPeers: 3 }
/** The significance level of each of the six χ² tests (three per scenario). */
const alpha = 1e-7

const allScenarios = scenarios.map(({ name }) => name)
const clusterScenarios = allScenarios.filter((name) => name !== 'one-node')
const restartScenarios = ['restart', 'generated-restarts']

function checkConvergence(run: Run): Finding {
  const finding = checkConvergenceDeadline(run, workload, convergenceMs)
  return finding.kind === 'fails' ? finding : checkNoLostValues(run, workload)
}

/** When traffic should have stopped, measured from the last broadcast or restart. */
function getIdleStart(run: Run): number {
  const restarts = run.trace.events.filter((event) => event.kind === 'start' && event.again)
  return Math.max(0, getLoadWindow(run).to, ...restarts.map(({ at }) => at)) + quietAfterMs
}

const checks: Check[] = [
  repliesCheck(allScenarios, broadcastReplySchemas),
  singleNodeValuesCheck(script),
  validReadsCheck(allScenarios, workload),
  {
    id: 'neighbours',
    name: 'Sends only to neighbors',
    scenarios: allScenarios,
    acceptsPartialRuns: true,
    evaluate: checkRecipients,
  },
  {
    id: 'in-time',
    name: 'Live nodes converge within 5 s',
    scenarios: clusterScenarios.filter((name) => !restartScenarios.includes(name)),
    evaluate: checkConvergence,
  },
  {
    id: 'relearns',
    name: 'Restarted nodes catch up within 5 s',
    scenarios: restartScenarios,
    evaluate: checkConvergence,
  },
  noPhantomValuesCheck(allScenarios, workload),
  {
    id: 'rounds',
    needsExactTiming: true,
    name: 'Contacts 2 or 3 neighbors per round',
    scenarios: clusterScenarios,
    acceptsPartialRuns: true,
    evaluate(run) {
      const finding = checkDistinctPeers(run)
      return finding.kind === 'fails' ? finding : checkFanout(run, roundLimits.minPeers, roundLimits.maxPeers)
    },
  },
  {
    id: 'pace',
    name: 'Gossips at least every 200 ms',
    needsExactTiming: true,
    scenarios: clusterScenarios,
    evaluate: (run) => checkRoundInterval(run, roundLimits.intervalMs),
  },
  {
    id: 'rate',
    name: 'At most 18 forwards/s per node',
    scenarios: clusterScenarios,
    acceptsPartialRuns: true,
    evaluate: (run) => checkForwardRate(run, forwardRateLimit.maxForwards, forwardRateLimit.windowMs),
  },
  {
    id: 'even-choice',
    needsExactTiming: true,
    name: 'Picks neighbors uniformly at random',
    scenarios: ['steady-load', 'few-neighbours'],
    // Shrinking would reduce the sample size and weaken the evidence.
    shrinkable: false,
    evaluate(run) {
      // A shared RNG seed also skews the positions, so test independence first.
      for (const check of [checkUniformPeers, checkIndependentPeers, checkUniformPositions]) {
        const finding = check(run, getLoadWindow(run), alpha)
        if (finding.kind === 'fails') return finding
      }
      return holds
    },
  },
  {
    id: 'quiet',
    name: 'Goes quiet after converging',
    gold: true,
    scenarios: ['grid-5x5', 'complete-25', 'restart'],
    evaluate: (run) => checkIdleTraffic(run, getIdleStart(run), getIdleStart(run) + quietForMs, 1),
  },
]

const mistakes: Mistake[] = [
  gossipsToSelf,
  awaitsEachPeer,
  samplesWithReplacement,
  fixedNeighbors,
  biasedShuffle,
  gossipsOnlyOnce,
  newestOnly,
]

const grader: Grader = {
  contract,
  replySchemas: broadcastReplySchemas,
  featuredScenario: 'grid-5x5',
  playground: { topology: fullMeshTopology },
  writeType: 'broadcast',
  scenarios,
  checks,
  mistakes,
}

export default grader
