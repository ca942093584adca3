import type { Latency } from '../../simulator/trace/plan.ts'

/** What a test is made from. It is named and meant as in Maelstrom; times are milliseconds. */
export type TestSettings = {
  workload: WorkloadName
  nodes: number
  clients: number
  /** How long clients make requests. Then all faults are over, and after a while every client reads once more. */
  timeLimitMs: number
  /** Requests a second, of all clients together. */
  rate: number
  latency: Latency
  topology: TopologyName
  nemesis: NemesisName[]
  /** How long a fault lasts, and then the quiet until the next. */
  nemesisIntervalMs: number
  loss: number
  duplicate: number
  seed: number
}

export const workloadNames = ['broadcast', 'g-set', 'g-counter', 'pn-counter', 'echo', 'unique-ids'] as const
export type WorkloadName = (typeof workloadNames)[number]

export const topologyNames = ['grid', 'line', 'total', 'tree', 'tree2', 'tree3', 'tree4'] as const
export type TopologyName = (typeof topologyNames)[number]

export const nemesisNames = ['partition', 'one-way', 'kill', 'pause'] as const
export type NemesisName = (typeof nemesisNames)[number]
