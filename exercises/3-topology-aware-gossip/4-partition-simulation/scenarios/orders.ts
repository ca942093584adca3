import type { ReplySchemas } from '#checks'
import {
  broadcastContract,
  broadcastReplySchemas,
  buildPeriodicPlan,
  fullMeshTopology,
  type TimedRequest,
} from '#scenarios'
import type { Contract, Json, Plan, PlanDraft } from '#trace'

// The broadcast workload, and the three requests by which a client cuts nodes off and asks them about it.

export const contract: Contract = {
  ...broadcastContract,
  partition: { blocked: 'strings' },
  heal: {},
  partition_status: {},
}

export const answers: ReplySchemas = {
  ...broadcastReplySchemas,
  partition: { type: 'partition_ok', fields: [] },
  heal: { type: 'heal_ok', fields: [] },
  partition_status: {
    type: 'partition_status_ok',
    fields: ['blocked', 'is_partitioned', 'messages_dropped'],
  },
}

/** Nodes that can reach each other are equal within this time, which the task text promises. */
export const equalWithinMs = 3000

export function blocks(at: number, node: string, blocked: string[]): TimedRequest {
  return { at, node, body: { type: 'partition', blocked: blocked as Json } }
}

export function heals(at: number, node: string): TimedRequest {
  return { at, node, body: { type: 'heal' } }
}

export function status(at: number, node: string): TimedRequest {
  return { at, node, body: { type: 'partition_status' } }
}

/** Every node of each group is told to block all nodes of the other ones, a moment after `at`. */
export function split(at: () => number, ...groups: string[][]): TimedRequest[] {
  return groups.flatMap((group) =>
    group.map((node) => {
      const others = groups.filter((other) => other !== group).flat()
      return blocks(at(), node, others)
    }),
  )
}

/** How long a run goes on after the last request. */
const lingerMs = 1000

/** Five nodes, everybody a neighbour of everybody. */
export function orderedPlan(requests: TimedRequest[], more: Partial<Plan> = {}): PlanDraft {
  const topology = fullMeshTopology(5)
  const ordered = requests.toSorted((a, b) => a.at - b.at)
  const until = (ordered.at(-1)?.at ?? 0) + lingerMs
  return buildPeriodicPlan(Object.keys(topology), ordered, {
    topology,
    contract,
    until,
    ...more,
  })
}
