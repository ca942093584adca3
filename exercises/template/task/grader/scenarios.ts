import type { Problem } from '#checks'
import { definePlans, nodeIds, type ReplySchemas, type Scenario, sendToAll } from '#scenarios'
import type { Contract } from '#trace'
import { repliesWithOwnId } from './checks.ts'

/** The request types that clients may send, and their fields. */
export const contract: Contract = { hello: {} }

export const replySchemas: ReplySchemas = { hello: { type: 'hello_ok', fields: { node: 'string' } } }

const plan = definePlans({ contract })

function planHellos() {
  const nodes = nodeIds(2)
  // To add a fault: `faults: [partition('halves', 1000, 3000, partitionInHalf(nodes))]`.
  return plan({ nodes, requests: sendToAll(100, nodes, { type: 'hello' }) })
}

export const scenarios: Scenario[] = [
  // For one run per case: `seeds: cases.length, plan: (rng, run) => planCase(pickInTurn(run.index, cases))`.
  { name: 'two-nodes', title: 'Two nodes; clients send "hello" to each.', plan: planHellos },
]

/** Runs problem.ts from the solutions folder. To run an earlier task's program instead, set `task` and delete that file. */
export const problem: Problem = {
  name: 'Replies with its own node ID',
  plan: planHellos,
  evaluate: repliesWithOwnId,
}
