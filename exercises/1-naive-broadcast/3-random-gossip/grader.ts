import { type Finding, holds } from '../../../lib/check/finding.ts'
import type { Run } from '../../../lib/check/run.ts'
import { knownInTime } from '../../../lib/check/values/known-in-time.ts'
import { nothingLost } from '../../../lib/check/values/set-full.ts'
import type { Check, Grader, Mistake } from '../../../lib/grade/grader.ts'
import {
  broadcastAnswers as answers,
  broadcastContract as contract,
  broadcastWorkload as workload,
} from '../../../lib/scenario/broadcast.ts'
import {
  everyRequestIsAnswered,
  loneNodeKeepsValues,
  noValueIsPhantom,
  readsAreTrue,
} from '../../usual-checks.ts'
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
  const known = knownInTime(run, workload, withinMs)
  return known.kind === 'fails' ? known : nothingLost(run, workload)
}

/** Long enough after the last value, or the last restart, for every node to know that all are up to date. */
function quietFrom(run: Run): number {
  const restarts = run.trace.events.filter((event) => event.kind === 'start' && event.again)
  return Math.max(0, loadOf(run).to, ...restarts.map(({ at }) => at)) + quietAfterMs
}

const checks: Check[] = [
  everyRequestIsAnswered(everywhere, answers),
  loneNodeKeepsValues(script),
  readsAreTrue(everywhere, workload),
  {
    id: 'neighbours',
    name: 'Nodes talk only to their neighbours',
    scenarios: everywhere,
    judgesPartial: true,
    judge: onlyToNeighbours,
  },
  {
    id: 'in-time',
    name: 'In 5 s every live node knows all',
    scenarios: clusters.filter((name) => name !== 'restart'),
    judge: inTime,
  },
  {
    id: 'relearns',
    name: 'A restarted node learns all in 5 s',
    scenarios: ['restart'],
    judge: inTime,
  },
  noValueIsPhantom(everywhere, workload),
  {
    id: 'rounds',
    byExactTime: true,
    name: '2 or 3 neighbours in every round',
    scenarios: clusters,
    judgesPartial: true,
    judge(run) {
      const once = withoutReplacement(run)
      return once.kind === 'fails' ? once : roundsOfSize(run, round.least, round.most)
    },
  },
  {
    id: 'pace',
    name: 'A round at least every 200 ms',
    byExactTime: true,
    scenarios: clusters,
    judge: (run) => keepsPace(run, round.everyMs),
  },
  {
    id: 'rate',
    name: 'At most 18 forwards in any second',
    scenarios: clusters,
    judgesPartial: true,
    judge: (run) => withinRate(run, rate.most, rate.windowMs),
  },
  {
    id: 'even-choice',
    byExactTime: true,
    name: 'All neighbours are equally likely',
    scenarios: ['steady-load', 'few-neighbours'],
    // A smaller load is weaker evidence: what is left over would look like bad luck.
    shrinks: false,
    judge(run) {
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
    judge: (run) => isQuiet(run, quietFrom(run), quietFrom(run) + quietForMs, 1),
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

const grader: Grader = { contract, exhibit: 'grid-5x5', writes: 'broadcast', scenarios, checks, mistakes }

export default grader
