import { evenlySpacedTimes, nodeIds, type ReplicaWrite, times } from '#scenarios'
import type { Fault, PlanDraft } from '#trace'

/** `keys` are the ones to observe. Loss stops at `faultFreeAt`. */
type Setup = { nodes: string[]; writes: ReplicaWrite[]; keys: string[]; faults: Fault[]; faultFreeAt: number }

/**
 * Exposes an ack that doesn't say what it confirms, if rounds are at most 500 ms apart. The message with the last write is
 * lost, and then a duplicate of an earlier ack arrives. No write follows, because it could make the repair.
 */
export const lateAckScenario = (buildPlan: (setup: Setup) => PlanDraft) => ({
  name: 'late-ack',
  title: "Two replicas. n1's messages are lost for 0.5 s, and n2's arrive a second time, late.",
  plan(): PlanDraft {
    const from = 1080
    const to = from + 500
    const writes = evenlySpacedTimes({ from: 90, to: from + 10, everyMs: 200 }).map((at, i) => ({
      at,
      node: 'n1',
      key: `k${i + 1}`,
      value: 77_001 + i,
    }))
    const keys = writes.map(({ key }) => key)
    const faults: Fault[] = [{ kind: 'loss', from, to, probability: 1 }]
    return {
      ...buildPlan({ nodes: nodeIds(2), writes, keys, faults, faultFreeAt: to }),
      latency: { kind: 'constant', ms: 10 },
      deliveryDelays: Object.fromEntries(times(30, (i) => [`n2>n1#${i + 1}`, [10, 495]])),
      startSpreadMs: 0,
    }
  },
})
