import { definePlans, evenlySpacedTimes, replicaDefaults, type Scenario } from '#scenarios'
import type { Body, Contract } from '#trace'

/**
 * A schedule that random seeds miss: a duplicate of n2's ack arrives after n1's next message is lost. The pattern
 * occurs three times, to also catch programs with a shorter gossip interval.
 */
export const staleAckScenario = (contract: Contract, write: (value: string) => Body): Scenario => ({
  name: 'stale-ack',
  title: "Two replicas. Three of n1's messages are lost, and n2's are duplicated 200 ms later.",
  plan() {
    const plan = definePlans({ ...replicaDefaults, contract })
    const times = evenlySpacedTimes({ from: 10, to: 910, everyMs: 100 })
    const requests = times.map((at, i) => ({ at, node: 'n1', body: write(`e${i + 1}`) }))
    // Maps "sender>receiver#n" to the delivery delays of that link's nth message, in ms.
    const lost = [2, 7, 12].map((i) => [`n1>n2#${i}`, []])
    const duplicated = Array.from({ length: 11 }, (_, i) => [`n2>n1#${i + 1}`, [10, 210]])
    return {
      ...plan({ nodes: ['n1', 'n2'], requests, readAt: Math.max(...times) + replicaDefaults.settleMs }),
      latency: { kind: 'constant', ms: 10 },
      deliveryDelays: Object.fromEntries([...lost, ...duplicated]),
    }
  },
})
