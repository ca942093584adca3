import { cutsOf, lastHeal } from '../lib/check/network/partitions.ts'
import type { Step } from '../lib/check/requests/conversation.ts'
import type { Scenario, Sometimes } from '../lib/grade/grader.ts'
import type { Contract } from '../lib/protocol/contract.ts'
import { broadcastObserve } from '../lib/scenario/broadcast.ts'
import { conversationPlan } from '../lib/scenario/conversation.ts'
import { steadily } from '../lib/scenario/periodic.ts'
import type { Draft, Plan } from '../lib/trace/plan.ts'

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

/** All values differ. Each second write of n1 `replaces` the value of its first. */
type Write = { at: number; node: string; key: string; value: number; replaces?: number }

/**
 * Writes come closer together than a round trip, for over a second, so some fall between a message and its
 * acknowledgement whatever the timer. n1 writes each key twice and then leaves it alone, so nothing repairs a second
 * write that an old acknowledgement cleared. n2 writes too, so the two replicas see the writes in different orders.
 */
export const writesInFlight = (
  planOf: (story: { nodes: string[]; writes: Write[]; keys: string[]; lastAt: number }) => Draft,
): Scenario => ({
  name: 'in-flight',
  title: 'Two replicas; both take updates while their messages are on the way.',
  seeds: 1,
  plan() {
    const everyMs = 37
    const writes = steadily({ from: 50, to: 1050, everyMs })
      .flatMap((at, place): Write[] => {
        const first = { at, node: 'n1', key: `k${place + 1}`, value: 71_001 + place }
        return [
          first,
          { ...first, at: at + everyMs + 1, value: 72_001 + place, replaces: first.value },
          { at: at + 18, node: 'n2', key: 'other', value: 73_001 + place },
        ]
      })
      .sort((a, b) => a.at - b.at)
    const keys = [...new Set(writes.map(({ key }) => key))]
    const draft = planOf({ nodes: ['n1', 'n2'], writes, keys, lastAt: writes.at(-1)?.at ?? 0 })
    return { ...draft, latency: { kind: 'constant', ms: 20 } }
  },
})
