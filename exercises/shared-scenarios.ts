import { type CoverageGoal, findPartitions, lastHealTime, type Scenario, type ScriptStep } from '#checks'
import { broadcastObserver, buildScriptPlan, evenlySpacedTimes } from '#scenarios'
import type { Contract, Plan, PlanDraft } from '#trace'

// What the scenarios of several tasks share.

/** A client goes through the script with a node that has no peers. */
export const singleNodeScenario = (
  script: ScriptStep[],
  contract: Contract,
  more: Partial<Plan> = {},
): Scenario => ({
  name: 'one-node',
  title: 'One node, and a client that talks to it.',
  seeds: 1,
  plan: () => buildScriptPlan(script, { contract, observe: broadcastObserver }, more),
})

export const messageLossGoal: CoverageGoal = {
  name: 'a message between nodes is lost',
  isMet: ({ trace }) => trace.events.some((event) => event.kind === 'drop' && event.reason === 'loss'),
}

/** Before the cut ends, somebody has seen what another has not, and the other way round. */
export const divergenceGoal: CoverageGoal = {
  name: 'when the cut ends, each of two nodes has seen what the other lacks',
  isMet(run) {
    const healedAt = lastHealTime(findPartitions(run)) ?? 0
    const lacking = [...run.index.replicaState.values()].map(({ learned }) =>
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
export const inFlightWritesScenario = (
  planOf: (story: { nodes: string[]; writes: Write[]; keys: string[]; lastAt: number }) => PlanDraft,
): Scenario => ({
  name: 'in-flight',
  title: 'Two replicas; both take updates while their messages are on the way.',
  seeds: 1,
  plan() {
    const everyMs = 37
    const writes = evenlySpacedTimes({ from: 50, to: 1050, everyMs })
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
