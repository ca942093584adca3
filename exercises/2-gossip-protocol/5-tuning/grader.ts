import { allKnownAfterHeal } from '../../../lib/check/values/known-after-heal.ts'
import type { Check, Grader, Mistake } from '../../../lib/grade/grader.ts'
import { broadcastWorkload as workload } from '../../../lib/scenario/broadcast.ts'
import {
  everyRequestIsAnswered,
  noValueIsLost,
  noValueIsPhantom,
  oneNodeTalksAsScripted,
  readsAreTrue,
} from '../../usual-checks.ts'
import { answers, contract, gold, healWithinMs, knobFactor, relaxed, required } from './bounds.ts'
import { knobTurns } from './checks/configured-traffic.ts'
import { statsAgree } from './checks/gossip-stats.ts'
import { fewMessages, spreadsFast } from './checks/load-cost.ts'
import { floods } from './mistakes/floods.ts'
import { givesUpOnPeers } from './mistakes/gives-up-on-peers.ts'
import { ignoresConfigure } from './mistakes/ignores-configure.ts'
import { lossyUnderPartition } from './mistakes/lossy-under-partition.ts'
import { nanOnEmpty } from './mistakes/nan-on-empty.ts'
import { tooLazy } from './mistakes/too-lazy.ts'
import { glance, scenarios, script } from './scenarios.ts'

const everywhere = scenarios.map(({ name }) => name)
const clusters = everywhere.filter((name) => name !== 'talk')

const checks: Check[] = [
  everyRequestIsAnswered(everywhere, answers),
  oneNodeTalksAsScripted(script),
  readsAreTrue(['talk', 'few', 'knob'], workload),
  {
    id: 'stats',
    name: 'gossip_stats tells the truth',
    scenarios: ['few', 'cut-5', 'partitions', 'knob'],
    judge: statsAgree,
  },
  {
    id: 'messages',
    name: 'Under 30 messages a request',
    scenarios: ['load'],
    shrinks: false,
    judgesPartial: true,
    judge: (run) => fewMessages(run, workload, required.perOp),
  },
  {
    id: 'latency',
    name: 'Median under 400 ms, all under 600',
    scenarios: ['load'],
    shrinks: false,
    judge: (run) => spreadsFast(run, workload, required),
  },
  noValueIsLost(['few', 'load'], workload),
  {
    id: 'healed',
    name: '5 s after a cut all know all',
    scenarios: ['cut-5', 'partitions'],
    judge: (run) => allKnownAfterHeal(run, workload, healWithinMs),
  },
  {
    id: 'knob',
    name: 'configure sets the traffic',
    scenarios: ['knob'],
    shrinks: false,
    judge: (run) => knobTurns(run, knobFactor),
  },
  noValueIsPhantom(clusters, workload),
  {
    id: 'gold',
    name: 'Under 5 messages a request',
    gold: true,
    scenarios: ['load'],
    judge(run) {
      const few = fewMessages(run, workload, gold.perOp)
      return few.kind === 'fails' ? few : spreadsFast(run, workload, gold)
    },
  },
]

/** In the order in which they are tried. */
const mistakes: Mistake[] = [
  nanOnEmpty,
  floods,
  tooLazy,
  ignoresConfigure,
  givesUpOnPeers,
  lossyUnderPartition,
]

const grader: Grader = {
  contract,
  exhibit: 'load',
  writes: 'broadcast',
  scenarios,
  checks,
  mistakes,
  references: {
    plan: glance,
    programs: ['flood', 'tree', 'periodic', 'hybrid'],
    limits: [required, relaxed, gold],
  },
}

export default grader
