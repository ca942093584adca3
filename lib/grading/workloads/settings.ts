import type { Latency } from '../../simulator/trace/plan.ts'

/** Options for `workbench test`. Names and meanings follow Maelstrom. */
export type TestSettings = {
  workload: WorkloadName
  nodes: number
  /** One ID per node. By default they're numbered from n0, as with Maelstrom's --node-count. */
  nodeIds?: string[]
  clients: number
  /** How long clients send requests. Then all faults end, and each client makes a final read after a recovery period. */
  timeLimitMs: number
  /** Requests per second across all clients. */
  rate: number
  latency: Latency
  topology: TopologyName
  nemesis: NemesisName[]
  /** The mean duration of a fault, and of the gap between faults. */
  nemesisIntervalMs: number
  loss: number
  duplicate: number
  seed: number
}

export const workloadNames = ['broadcast', 'g-set', 'g-counter', 'pn-counter', 'echo', 'unique-ids'] as const
export type WorkloadName = (typeof workloadNames)[number]

/** The rest of Maelstrom's workloads. */
export const unsupportedWorkloadNames = ['kafka', 'lin-kv', 'txn-list-append', 'txn-rw-register']

export const topologyNames = ['grid', 'line', 'total', 'tree', 'tree2', 'tree3', 'tree4'] as const
export type TopologyName = (typeof topologyNames)[number]

export const nemesisNames = ['partition', 'one-way', 'kill', 'pause'] as const
export type NemesisName = (typeof nemesisNames)[number]
