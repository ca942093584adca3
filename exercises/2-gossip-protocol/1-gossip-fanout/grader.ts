import type { Check, Grader, Mistake } from '#checks'
import { broadcastWorkload as workload } from '#scenarios'
import { repliesCheck, singleNodeValuesCheck, validReadsCheck } from '../../shared-checks.ts'
import { coverageOf, coversAsTheory } from './checks/coverage.ts'
import { showsWhatCame } from './checks/shows-what-came.ts'
import { drawsEvenly } from './checks/wave-draws.ts'
import { pairsEvenly } from './checks/wave-pairs.ts'
import { statsAgree } from './checks/wave-stats.ts'
import { onlyGossip, wavesGoOnce } from './checks/wave-targets.ts'
import { biasedShuffle } from './mistakes/biased-shuffle.ts'
import { crashesWhenKExceedsPeers } from './mistakes/crashes-when-k-exceeds-peers.ts'
import { echoesToSource } from './mistakes/echoes-to-source.ts'
import { firstKPeers } from './mistakes/first-k-peers.ts'
import { fixedTargets } from './mistakes/fixed-targets.ts'
import { forwardsEveryReceipt } from './mistakes/forwards-every-receipt.ts'
import { sendsToSelf } from './mistakes/sends-to-self.ts'
import { strikesOutSource } from './mistakes/strikes-out-source.ts'
import { withReplacement } from './mistakes/with-replacement.ts'
import { answers, contract, scenarios, script, withinMs } from './scenarios.ts'

/** How often dice may be refused: by the theory of coverage, and in each of the four weighings of what was drawn. */
const falseAlarm = { coverage: 5e-7, draws: 1e-7 }

const everywhere = scenarios.map(({ name }) => name)
const clusters = everywhere.filter((name) => name !== 'one-node')
const observed = everywhere.filter((name) => name !== 'many-waves')

const checks: Check[] = [
  repliesCheck(everywhere, answers),
  validReadsCheck(observed, workload),
  {
    id: 'only-gossip',
    name: 'Nodes send each other only gossip',
    scenarios: clusters,
    acceptsPartialRuns: true,
    evaluate: onlyGossip,
  },
  {
    id: 'waves',
    name: 'A new value goes to K peers, once',
    needsExactTiming: true,
    scenarios: everywhere,
    acceptsPartialRuns: true,
    evaluate: (run) => wavesGoOnce(run, withinMs),
  },
  {
    id: 'stats',
    name: 'gossip_stats tells the truth',
    scenarios: everywhere,
    evaluate: statsAgree,
  },
  singleNodeValuesCheck(script),
  {
    id: 'knows',
    name: 'A node shows what reached it',
    scenarios: everywhere,
    evaluate: showsWhatCame,
  },
  {
    id: 'draws',
    name: 'All peers are equally likely',
    scenarios: ['five-nodes', 'many-waves'],
    evaluate: (run) => drawsEvenly(run, falseAlarm.draws),
  },
  {
    id: 'pairs',
    name: 'All pairs are equally likely',
    scenarios: ['many-waves'],
    // Fewer waves are weaker evidence, and fewer reads see less of them.
    shrinkable: false,
    evaluate: (run) => pairsEvenly(run, falseAlarm.draws),
  },
  {
    id: 'coverage',
    name: '2,000 values spread as theory says',
    scenarios: ['many-waves'],
    shrinkable: false,
    evaluate: (run) => coversAsTheory(coverageOf(run), falseAlarm.coverage),
  },
]

/** In the order in which they are tried. */
const mistakes: Mistake[] = [
  crashesWhenKExceedsPeers,
  forwardsEveryReceipt,
  sendsToSelf,
  withReplacement,
  echoesToSource,
  strikesOutSource,
  firstKPeers,
  fixedTargets,
  biasedShuffle,
]

const grader: Grader = {
  contract,
  featuredScenario: 'ten-nodes',
  writeType: 'broadcast',
  scenarios,
  checks,
  mistakes,
}

export default grader
