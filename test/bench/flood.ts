import { gridTopology } from '../../lib/grading/scenarios/topologies.ts'
import type { Plan } from '../../lib/simulator/trace/plan.ts'

/** Broadcasts one value per millisecond on a square grid, round-robin across the nodes. */
export function buildFloodPlan(side: number, values: number): Plan {
  const topology = gridTopology(side)
  const nodes = Object.keys(topology)
  return {
    scenario: 'bench',
    seed: 1,
    nodes,
    topology,
    latency: { kind: 'constant', ms: 10 },
    faults: [],
    operations: Array.from({ length: values }, (_, index) => ({
      at: 1 + index,
      client: `c${index + 1}`,
      node: nodes[index % nodes.length] as string,
      body: { type: 'broadcast', message: index },
    })),
    until: 1e6,
    contract: {},
    caps: { messages: 1e9, events: 1e9, bytes: 1e12 },
  }
}
