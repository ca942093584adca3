import { UserError } from '../../../common/user-error.ts'
import { nodeIds } from '../../../rules/scenarios/topologies.ts'
import type { Latency } from '../../../simulator/trace/plan.ts'

/** Options for `workbench test`. Names and meanings follow Maelstrom. */
export type TestSettings = {
  workload: WorkloadName
  nodes: number
  /** One ID per node. As in Maelstrom, they're n1 to n5 by default, but --node-count leaves them out and numbers nodes from n0. */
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

/** The values of the command-line options. Times are in seconds, except for the latency, which is in ms. */
type TestOptions = { workload: string } & Partial<
  Record<
    'nodeCount' | 'timeLimit' | 'rate' | 'latency' | 'nemesisInterval' | 'loss' | 'duplicate' | 'seed',
    number
  > &
    Record<'concurrency' | 'topology' | 'latencyDist' | 'nemesis', string>
>

/** Fills in Maelstrom's defaults. Throws a UserError for an invalid concurrency or nemesis. */
export function toTestSettings(options: TestOptions): TestSettings {
  const { nodeCount = 5, timeLimit = 10, rate = 5, latency = 0, latencyDist = 'constant' } = options
  const { topology = 'grid', nemesis = '', nemesisInterval = 10, seed = 1, loss = 0, duplicate = 0 } = options
  return {
    workload: options.workload as WorkloadName,
    topology: topology as TopologyName,
    nodes: nodeCount,
    ...(options.nodeCount === undefined && { nodeIds: nodeIds(nodeCount) }),
    clients: parseConcurrency(options.concurrency ?? '1n', nodeCount),
    rate,
    loss,
    duplicate,
    seed,
    timeLimitMs: timeLimit * 1000,
    nemesisIntervalMs: nemesisInterval * 1000,
    latency: parseLatency(latencyDist, latency),
    nemesis: nemesis
      .split(/\s*,\s*/)
      .filter((word) => word !== '')
      .map(parseNemesis),
  }
}

function parseConcurrency(text: string, nodes: number): number {
  const [, count, suffix] = /^([1-9]\d{0,3})(n?)$/.exec(text) ?? []
  if (count === undefined)
    throw new UserError(
      'bad-concurrency',
      `--concurrency must be a client count from 1 to 9999, such as 4, or a count per node, such as 4n, but got "${text}".`,
    )
  return Number(count) * (suffix === 'n' ? nodes : 1)
}

function parseNemesis(word: string): NemesisName {
  const name = nemesisNames.find((candidate) => candidate === word)
  if (name === undefined)
    throw new UserError('bad-nemesis', `Unknown fault "${word}". Choose from ${nemesisNames.join(', ')}.`)
  return name
}

function parseLatency(name: string, ms: number): Latency {
  switch (name) {
    case 'uniform':
      return { kind: 'uniform', min: 0, max: 2 * ms }
    case 'exponential':
      return { kind: 'exponential', mean: ms }
    default:
      return { kind: 'constant', ms }
  }
}
