import type { Scenario } from '#checks'
import type { Contract } from '#trace'

/** What clients may send. */
export const contract: Contract = { hello: {} }

export const scenarios: Scenario[] = [
  {
    name: 'two-nodes',
    title: 'Two nodes, and a client that greets one after the other.',
    seeds: 1,
    plan: () => ({
      nodes: ['n1', 'n2'],
      latency: { kind: 'constant', ms: 10 },
      // Such as { kind: 'partition', name: 'cut', from: 1000, to: 3000, links: halves(nodes) }, with the `halves` of
      // lib/grading/scenarios/partitions.ts. All kinds are in lib/simulator/trace/plan.ts.
      faults: [],
      operations: ['n1', 'n2'].map((node) => ({ at: 100, client: 'c1', node, body: { type: 'hello' } })),
      // A client waits 5 s for each answer: a run must go on for longer, or a missing one doesn't show.
      until: 12_000,
      contract,
    }),
  },
]
