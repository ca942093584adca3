import { definePlans, type PlanSetup } from '../../../../lib/rules/scenarios/define-plans.ts'
import { gridTopology, nodeIds } from '../../../../lib/rules/scenarios/topologies.ts'
import type { Body } from '../../../../lib/simulator/protocol/message.ts'
import type { Plan } from '../../../../lib/simulator/trace/plan.ts'
import { toSeededPlan } from '../../../../lib/simulator/trace/start-times.ts'

export type TimingWorkload = { values: number[]; toWrite(value: number): Body; setup: PlanSetup }

const nodes = nodeIds(25)
const topology = gridTopology(5)
/** The real-time runner holds all messages until the last process has started. This lets that backlog drain. */
const warmUpMs = 1500
/** Chosen so that the writes fall at different points of a round. */
const writingMs = 3150

const listValues = (count: number) => Array.from({ length: count }, (_, index) => 1000 + index)
const toBroadcast = (message: number) => ({ type: 'broadcast', message })

/** By task number. Each has its task's latency, which is 5 to 20 ms by default. */
export const workloads: { [task: string]: TimingWorkload } = {
  // Values are a second apart, because a reply would let one value speed up another.
  '1.3': { values: listValues(4), toWrite: toBroadcast, setup: { topology, lingerMs: 2000 } },
  '2.5': {
    values: listValues(50),
    toWrite: toBroadcast,
    setup: { topology, latency: { kind: 'constant', ms: 100 }, lingerMs: 1000 },
  },
  // Without loss, the tree would deliver every value, and the timers wouldn't affect latency.
  '3.3': {
    values: listValues(50),
    toWrite: toBroadcast,
    setup: { topology, latency: { kind: 'constant', ms: 25 }, loss: 0.1, lingerMs: 3500 },
  },
  '4.1': {
    values: listValues(50),
    toWrite: (element) => ({ type: 'add', element }),
    setup: { lingerMs: 1500 },
  },
}

/** Every seed has the same writes, so that the choice of origins adds no variance. */
export function planWorkload({ values, toWrite, setup }: TimingWorkload, seed: number): Plan {
  const requests = values.map((value, index) => ({
    at: warmUpMs + Math.round((writingMs * index) / (values.length - 1)),
    node: nodes[(7 * index) % nodes.length] as string,
    body: toWrite(value),
  }))
  return toSeededPlan('agreement', seed, definePlans({ contract: {}, nodes, requests })(setup))
}
