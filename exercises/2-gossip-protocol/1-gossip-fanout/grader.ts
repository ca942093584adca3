import type { Check, Grader, Mistake } from '#checks'
import { broadcastWorkload as workload } from '#scenarios'
import { repliesCheck, singleNodeValuesCheck, validReadsCheck } from '../../shared-checks.ts'
import { checkCoverage, measureCoverage } from './checks/coverage.ts'
import { checkReceivedValues } from './checks/received-values.ts'
import { checkUniformPairs } from './checks/uniform-pairs.ts'
import { checkUniformPeers } from './checks/uniform-peers.ts'
import { checkStats } from './checks/wave-stats.ts'
import { checkOnlyGossip, checkWaves } from './checks/wave-targets.ts'
import { biasedShuffle } from './mistakes/biased-shuffle.ts'
import { crashesWhenKExceedsPeers } from './mistakes/crashes-when-k-exceeds-peers.ts'
import { echoesToSource } from './mistakes/echoes-to-source.ts'
import { fixedTargets } from './mistakes/fixed-targets.ts'
import { missingDeduplication } from './mistakes/forwards-every-receipt.ts'
import { sendsToSelf } from './mistakes/sends-to-self.ts'
import { sourceRemovedAfterSampling } from './mistakes/strikes-out-source.ts'
import { samplesWithReplacement } from './mistakes/with-replacement.ts'
import { contract, maxDelayMs, replySchemas, scenarios, script } from './scenarios.ts'

/** The probability that each statistical test rejects a correct program. */
const errorRate = { coverage: 5e-7, uniformity: 1e-7 }

const allScenarios = scenarios.map(({ name }) => name)
const clusterScenarios = allScenarios.filter((name) => name !== 'one-node')
const observedScenarios = allScenarios.filter((name) => name !== 'many-waves')

const checks: Check[] = [
  repliesCheck(allScenarios, replySchemas),
  validReadsCheck(observedScenarios, workload),
  {
    id: 'only-gossip',
    name: 'Sends peers only gossip messages',
    scenarios: clusterScenarios,
    acceptsPartialRuns: true,
    evaluate: checkOnlyGossip,
  },
  {
    id: 'waves',
    name: 'Forwards each value once to K peers',
    needsExactTiming: true,
    scenarios: allScenarios,
    acceptsPartialRuns: true,
    evaluate: (run) => checkWaves(run, maxDelayMs),
  },
  {
    id: 'stats',
    name: 'Reports accurate gossip_stats',
    scenarios: allScenarios,
    evaluate: checkStats,
  },
  singleNodeValuesCheck(script),
  {
    id: 'knows',
    name: 'Stores exactly the values received',
    scenarios: allScenarios,
    evaluate: checkReceivedValues,
  },
  {
    id: 'draws',
    name: 'Picks peers uniformly at random',
    scenarios: ['five-nodes', 'many-waves'],
    evaluate: (run) => checkUniformPeers(run, errorRate.uniformity),
  },
  {
    id: 'pairs',
    name: 'All peer pairs are equally likely',
    scenarios: ['many-waves'],
    // Shrinking would reduce the sample size.
    shrinkable: false,
    evaluate: (run) => checkUniformPairs(run, errorRate.uniformity),
  },
  {
    id: 'coverage',
    name: 'Coverage matches the theory',
    scenarios: ['many-waves'],
    shrinkable: false,
    evaluate: (run) => checkCoverage(measureCoverage(run), errorRate.coverage),
  },
]

const mistakes: Mistake[] = [
  crashesWhenKExceedsPeers,
  missingDeduplication,
  sendsToSelf,
  samplesWithReplacement,
  echoesToSource,
  sourceRemovedAfterSampling,
  fixedTargets,
  biasedShuffle,
]

const grader: Grader = {
  contract,
  replySchemas,
  featuredScenario: 'ten-nodes',
  playground: { nodes: 8, defaults: { configure: () => ({ fanout: 3 }) } },
  writeType: 'broadcast',
  scenarios,
  checks,
  mistakes,
}

export default grader
