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
  broadcastReplySchemas as answers,
  broadcastContract as contract,
  broadcastWorkload as workload,
} from '#scenarios'
import {
  noPhantomValuesCheck,
  repliesCheck,
  singleNodeValuesCheck,
  validReadsCheck,
} from '../../shared-checks.ts'
import { withinRate } from './checks/forward-rate.ts'
import { isQuiet } from './checks/idle-traffic.ts'
import { onlyToNeighbours } from './checks/only-to-neighbours.ts'
import { drawsEvenly, drawsIndependently, drawsPlacesEvenly } from './checks/peer-choice.ts'
import { keepsPace } from './checks/round-pace.ts'
import { roundsOfSize, withoutReplacement } from './checks/round-peers.ts'
import { awaitsEachPeer } from './mistakes/awaits-each-peer.ts'
import { biasedShuffle } from './mistakes/biased-shuffle.ts'
import { fixedNeighbours } from './mistakes/fixed-neighbours.ts'
import { gossipsToSelf } from './mistakes/gossips-to-self.ts'
import { newestOnly } from './mistakes/newest-only.ts'
import { oneShot } from './mistakes/one-shot.ts'
import { withReplacement } from './mistakes/with-replacement.ts'
import { loadOf } from './scenarios/load.ts'
import { quietAfterMs, quietForMs, rate, scenarios, script, withinMs } from './scenarios.ts'

const round = { everyMs: 200, least: 2, most: 3 }
/** How often even dice may be taken for loaded ones, in each of six weighings. */
const falseAlarm = 1e-7

const everywhere = scenarios.map(({ name }) => name)
const clusters = everywhere.filter((name) => name !== 'one-node')

function inTime(run: Run): Finding {
  const known = checkConvergenceDeadline(run, workload, withinMs)
  return known.kind === 'fails' ? known : checkNoLostValues(run, workload)
}

/** Long enough after the last value, or the last restart, for every node to know that all are up to date. */
function quietFrom(run: Run): number {
  const restarts = run.trace.events.filter((event) => event.kind === 'start' && event.again)
  return Math.max(0, loadOf(run).to, ...restarts.map(({ at }) => at)) + quietAfterMs
}

const checks: Check[] = [
  repliesCheck(everywhere, answers),
  singleNodeValuesCheck(script),
  validReadsCheck(everywhere, workload),
  {
    id: 'neighbours',
    name: 'Nodes talk only to their neighbours',
    scenarios: everywhere,
    acceptsPartialRuns: true,
    evaluate: onlyToNeighbours,
  },
  {
    id: 'in-time',
    name: 'In 5 s every live node knows all',
    scenarios: clusters.filter((name) => name !== 'restart'),
    evaluate: inTime,
  },
  {
    id: 'relearns',
    name: 'A restarted node learns all in 5 s',
    scenarios: ['restart'],
    evaluate: inTime,
  },
  noPhantomValuesCheck(everywhere, workload),
  {
    id: 'rounds',
    needsExactTiming: true,
    name: '2 or 3 neighbours in every round',
    scenarios: clusters,
    acceptsPartialRuns: true,
    evaluate(run) {
      const once = withoutReplacement(run)
      return once.kind === 'fails' ? once : roundsOfSize(run, round.least, round.most)
    },
  },
  {
    id: 'pace',
    name: 'A round at least every 200 ms',
    needsExactTiming: true,
    scenarios: clusters,
    evaluate: (run) => keepsPace(run, round.everyMs),
  },
  {
    id: 'rate',
    name: 'At most 18 forwards in any second',
    scenarios: clusters,
    acceptsPartialRuns: true,
    evaluate: (run) => withinRate(run, rate.most, rate.windowMs),
  },
  {
    id: 'even-choice',
    needsExactTiming: true,
    name: 'All neighbours are equally likely',
    scenarios: ['steady-load', 'few-neighbours'],
    // A smaller load is weaker evidence: what is left over would look like bad luck.
    shrinkable: false,
    evaluate(run) {
      // Nodes that share their dice draw some places more often, too: what is the cause speaks first.
      for (const judge of [drawsEvenly, drawsIndependently, drawsPlacesEvenly]) {
        const finding = judge(run, loadOf(run), falseAlarm)
        if (finding.kind === 'fails') return finding
      }
      return holds
    },
  },
  {
    id: 'quiet',
    name: 'Quiet once all know all',
    gold: true,
    scenarios: ['grid-5x5', 'complete-25', 'restart'],
    evaluate: (run) => isQuiet(run, quietFrom(run), quietFrom(run) + quietForMs, 1),
  },
]

/** In the order in which they are tried. */
const mistakes: Mistake[] = [
  gossipsToSelf,
  awaitsEachPeer,
  withReplacement,
  fixedNeighbours,
  biasedShuffle,
  oneShot,
  newestOnly,
]

const grader: Grader = {
  contract,
  featuredScenario: 'grid-5x5',
  writeType: 'broadcast',
  scenarios,
  checks,
  mistakes,
}

export default grader
