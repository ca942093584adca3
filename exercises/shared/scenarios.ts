import { type CoverageGoal, evenlySpacedTimes, replicaLossRate, type Scenario } from '#scenarios'
import type { PlanDraft } from '#trace'

export const messageLossGoal: CoverageGoal = {
  name: 'a message between nodes is lost',
  isMet: (run) => run.events('drop').some(({ reason }) => reason === 'loss'),
}

export const divergenceGoal: CoverageGoal = {
  name: 'when the partition heals, two nodes each have a value that the other lacks',
  isMet(run) {
    const healedAt = run.healedAt ?? 0
    const missingNodesPerValue = [...run.index.replicaState.values()].map(({ learned }) =>
      run.nodes.filter((node) => (learned.get(node)?.at ?? healedAt) >= healedAt).join(' '),
    )
    return new Set(missingNodesPerValue.filter((nodes) => nodes !== '')).size > 1
  },
}

/** Values are unique. On n1's second write to a key, `replaces` is the value of the first. */
type Write = { at: number; node: string; key: string; value: number; replaces?: number }

/**
 * Exposes an ack that clears a newer, unsent write. Writes are less than a round trip apart for over a second, so some
 * land between a message and its ack at any gossip interval. n1 writes each key exactly twice, so no later write hides
 * the loss. n2 also writes, so the replicas see the writes in different orders.
 */
export const inFlightWritesScenario = (
  buildPlan: (workload: { nodes: string[]; writes: Write[]; keys: string[]; lastAt: number }) => PlanDraft,
): Scenario => ({
  name: 'in-flight',
  title: 'Two replicas accept updates while their messages are in flight.',
  plan() {
    const everyMs = 37
    const writes = evenlySpacedTimes({ from: 50, to: 1050, everyMs })
      .flatMap((at, i): Write[] => {
        const first = { at, node: 'n1', key: `k${i + 1}`, value: 71_001 + i }
        return [
          first,
          { ...first, at: at + everyMs + 1, value: 72_001 + i, replaces: first.value },
          { at: at + 18, node: 'n2', key: 'other', value: 73_001 + i },
        ]
      })
      .sort((a, b) => a.at - b.at)
    const keys = [...new Set(writes.map(({ key }) => key))]
    const draft = buildPlan({ nodes: ['n1', 'n2'], writes, keys, lastAt: writes.at(-1)?.at ?? 0 })
    return { ...draft, latency: { kind: 'constant', ms: 20 } }
  },
})

export const lossyNetwork = { loss: replicaLossRate, duplicate: 0.1, reorder: 0.2, reorderMs: 200 }
