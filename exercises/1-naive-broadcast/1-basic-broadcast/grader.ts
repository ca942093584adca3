import type { Check, Grader, Mistake } from '#checks'
import {
  broadcastReplySchemas,
  broadcastContract as contract,
  lineTopology,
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
import { checkFloodBudget, checkNoEchoBudget } from './checks/forwards.ts'
import { debrief } from './debrief.ts'
import { acksTheAck } from './mistakes/acks-the-ack.ts'
import { forgetsValues } from './mistakes/forgets-values.ts'
import { forwardsToAllNodes } from './mistakes/forwards-to-all-nodes.ts'
import { neverForwards } from './mistakes/never-forwards.ts'
import { noDedup } from './mistakes/no-dedup.ts'
import { readDropsOwnWrites } from './mistakes/read-drops-own-writes.ts'
import { replyMissing } from './mistakes/reply-missing.ts'
import { conflatesNumbersAndStrings } from './mistakes/stringly-values.ts'
import { problem, scenarios, script } from './scenarios.ts'

/** Far longer than the slowest flood in these scenarios, which takes 8 hops of 10 ms. */
const quietAfterMs = 2000
const allScenarios = scenarios.map(({ name }) => name)
const clusterScenarios = allScenarios.filter((name) => name !== 'one-node')

const checks: Check[] = [
  repliesCheck(allScenarios, broadcastReplySchemas),
  singleNodeValuesCheck(script),
  validReadsCheck(allScenarios, workload),
  noPhantomValuesCheck(allScenarios, workload),
  noLostValuesCheck(allScenarios, workload),
  quiescenceCheck(allScenarios, quietAfterMs),
  neighborsOnlyCheck(clusterScenarios),
  {
    id: 'forwards',
    name: 'A value costs at most 2E forwards, for E edges',
    scenarios: clusterScenarios,
    acceptsPartialRuns: true,
    evaluate: (run) => checkFloodBudget(run, workload),
  },
  {
    id: 'no-echo',
    name: 'Never echoes a value to its sender',
    isStar: true,
    scenarios: clusterScenarios,
    evaluate: (run) => checkNoEchoBudget(run, workload),
  },
]

const mistakes: Mistake[] = [
  acksTheAck,
  forgetsValues,
  noDedup,
  neverForwards,
  forwardsToAllNodes,
  conflatesNumbersAndStrings,
  replyMissing,
  readDropsOwnWrites,
]

const grader: Grader = {
  contract,
  replySchemas: broadcastReplySchemas,
  featuredScenario: 'grid-5x5',
  playground: { topology: lineTopology },
  writeType: 'broadcast',
  scenarios,
  checks,
  mistakes,
  problem,
  debrief,
  schedules,
}

export default grader
