import type { Check, Grader, Mistake } from '#checks'
import {
  broadcastReplySchemas as answers,
  broadcastContract as contract,
  broadcastWorkload as workload,
} from '#scenarios'
import {
  neighborsOnlyCheck,
  noLostValuesCheck,
  noPhantomValuesCheck,
  quiescenceCheck,
  repliesCheck,
  singleNodeValuesCheck,
  validReadsCheck,
} from '../../shared-checks.ts'
import { floodSchedules as schedules } from '../../shared-schedules.ts'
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
  repliesCheck(everywhere, answers),
  singleNodeValuesCheck(script),
  validReadsCheck(everywhere, workload),
  noLostValuesCheck(everywhere, workload),
  noPhantomValuesCheck(everywhere, workload),
  quiescenceCheck(everywhere, quietAfterMs),
  neighborsOnlyCheck(clusters),
  {
    id: 'forwards',
    name: 'At most 2E forwards for each value',
    scenarios: clusters,
    acceptsPartialRuns: true,
    evaluate: (run) => withinFloodBudget(run, workload),
  },
  {
    id: 'no-echo',
    name: 'No value goes back to its sender',
    gold: true,
    scenarios: clusters,
    evaluate: (run) => neverBackToSender(run, workload),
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
  featuredScenario: 'grid-5x5',
  writeType: 'broadcast',
  scenarios,
  checks,
  mistakes,
  schedules,
}

export default grader
