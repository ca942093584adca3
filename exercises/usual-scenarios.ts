import { cutsOf, lastHeal } from '../lib/check/network/partitions.ts'
import type { Step } from '../lib/check/requests/conversation.ts'
import type { Scenario, Sometimes } from '../lib/grade/grader.ts'
import type { Contract } from '../lib/protocol/contract.ts'
import { broadcastObserve } from '../lib/scenario/broadcast.ts'
import { conversationPlan } from '../lib/scenario/conversation.ts'
import type { Plan } from '../lib/trace/plan.ts'

// What the scenarios of several tasks share.

/** A client goes through the script with a node that has no peers. */
export const oneNode = (script: Step[], contract: Contract, more: Partial<Plan> = {}): Scenario => ({
  name: 'one-node',
  title: 'One node, and a client that talks to it.',
  seeds: 1,
  plan: () => conversationPlan(script, { contract, observe: broadcastObserve }, more),
})

export const losesMessages: Sometimes = {
  name: 'a message between nodes is lost',
  happened: ({ trace }) => trace.events.some((event) => event.kind === 'drop' && event.reason === 'loss'),
}

/** Before the cut ends, somebody has seen what another has not, and the other way round. */
export const bothDiverged: Sometimes = {
  name: 'when the cut ends, each of two nodes has seen what the other lacks',
  happened(run) {
    const healedAt = lastHeal(cutsOf(run)) ?? 0
    const lacking = [...run.facts.knowledge.values()].map(({ learned }) =>
      run.trace.plan.nodes.filter((node) => (learned.get(node)?.at ?? healedAt) >= healedAt).join(' '),
    )
    return new Set(lacking.filter((nodes) => nodes !== '')).size > 1
  },
}
