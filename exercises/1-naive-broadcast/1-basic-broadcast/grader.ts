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
  readsAreTrue,
} from '../../usual-checks.ts'
import { floodSchedules as schedules } from '../../usual-schedules.ts'
import { neverBackToSender, withinFloodBudget } from './checks/forwards.ts'
import { acksTheAck } from './mistakes/acks-the-ack.ts'
import { forgetsValues } from './mistakes/forgets-values.ts'
import { forwardsToAllNodes } from './mistakes/forwards-to-all-nodes.ts'
import { neverForwards } from './mistakes/never-forwards.ts'
import { noDedup } from './mistakes/no-dedup.ts'
import { readDropsOwnWrites } from './mistakes/read-drops-own-writes.ts'
import { replyMissing } from './mistakes/reply-missing.ts'
import { stringlyValues } from './mistakes/stringly-values.ts'
import { scenarios, script } from './scenarios.ts'

/** The slowest flood here takes 8 hops of 10 ms; what still moves two seconds later will never stop by itself. */
const quietAfterMs = 2000
const everywhere = scenarios.map(({ name }) => name)
const clusters = everywhere.filter((name) => name !== 'one-node')

const checks: Check[] = [
  everyRequestIsAnswered(everywhere, answers),
  loneNodeKeepsValues(script),
  readsAreTrue(everywhere, workload),
  noValueIsLost(everywhere, workload),
  noValueIsPhantom(everywhere, workload),
  networkFallsSilent(everywhere, quietAfterMs),
  onlyNeighboursTalk(clusters),
  {
    id: 'forwards',
    name: 'At most 2E forwards for each value',
    scenarios: clusters,
    judgesPartial: true,
    judge: (run) => withinFloodBudget(run, workload),
  },
  {
    id: 'no-echo',
    name: 'No value goes back to its sender',
    gold: true,
    scenarios: clusters,
    judge: (run) => neverBackToSender(run, workload),
  },
]

/** In the order in which they are tried. */
const mistakes: Mistake[] = [
  acksTheAck,
  forgetsValues,
  noDedup,
  neverForwards,
  forwardsToAllNodes,
  stringlyValues,
  replyMissing,
  readDropsOwnWrites,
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
