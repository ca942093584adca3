import type { ReplySchemas } from '#checks'
import {
  broadcastContract,
  broadcastReplySchemas,
  buildPeriodicPlan,
  fullMeshTopology,
  type Rng,
  randomDistinctValues,
  type TimedRequest,
} from '#scenarios'
import type { Contract, Json, Plan, PlanDraft, Value } from '#trace'

export const contract: Contract = {
  ...broadcastContract,
  partition: { blocked: 'strings' },
  heal: {},
  partition_status: {},
}

export const replySchemas: ReplySchemas = {
  ...broadcastReplySchemas,
  partition: { type: 'partition_ok', fields: {} },
  heal: { type: 'heal_ok', fields: {} },
  partition_status: {
    type: 'partition_status_ok',
    fields: { blocked: 'strings', is_partitioned: 'boolean', messages_dropped: 'integer' },
  },
}

/** The convergence deadline for nodes that can reach each other. Must match task.md. */
export const convergenceMs = 3000

export function partitionRequest(at: number, node: string, blocked: string[]): TimedRequest {
  return { at, node, body: { type: 'partition', blocked: blocked as Json } }
}

export function healRequest(at: number, node: string): TimedRequest {
  return { at, node, body: { type: 'heal' } }
}

export function statusRequest(at: number, node: string): TimedRequest {
  return { at, node, body: { type: 'partition_status' } }
}

/** Tells each node to block every node outside its group. */
export function partitionGroups(nextTime: () => number, ...groups: string[][]): TimedRequest[] {
  return groups.flatMap((group) =>
    group.map((node) => {
      const others = groups.filter((other) => other !== group).flat()
      return partitionRequest(nextTime(), node, others)
    }),
  )
}

/** Numbers too large to confuse with other message fields, followed by the first one as a string. */
export function randomValues(rng: Rng, count: number): Value[] {
  const values = randomDistinctValues(rng, count - 1).map((value) => value + 1_000_000)
  return [...values, String(values[0])]
}

/** How long a run continues after the last request. */
const lingerMs = 1000

export function buildMeshPlan(requests: TimedRequest[], overrides: Partial<Plan> = {}): PlanDraft {
  const topology = fullMeshTopology(overrides.nodes?.length ?? 5)
  const sorted = requests.toSorted((a, b) => a.at - b.at)
  const until = (sorted.at(-1)?.at ?? 0) + lingerMs
  return buildPeriodicPlan(Object.keys(topology), sorted, {
    topology,
    contract,
    until,
    ...overrides,
  })
}
