import type { Contract } from '../../simulator/protocol/contract.ts'
import type { ObserverConfig, Plan, PlanDraft } from '../../simulator/trace/plan.ts'
import { buildPeriodicPlan, readAllNodes, type TimedRequest } from './periodic.ts'
import { nodeIds } from './topologies.ts'

// Replicas of a set: clients bring elements and read them back by `read`, and the replicas gossip as they please.

export const replicaIds = nodeIds(5)

export const elementsObserver: ObserverConfig = {
  request: { type: 'read' },
  reply: 'read_ok',
  field: 'elements',
}

/**
 * So long after it was acknowledged, or after the last heal, an update is on every replica. Whoever tells one random
 * peer every 200 ms has 25 rounds: of five nodes, where a fifth of the messages is lost, somebody is then still without
 * an element with a chance of 6.5e-9 (`solveInfectForever` in lib/theory, which a test asks), so that the 40 elements of
 * the lossy runs fail such a program less than once in a million gradings.
 */
export const convergeWithinMs = 5000

/** A node answers its clients within this time, whatever it can reach. */
export const replyWithinMs = 100

/** Of the messages between nodes in the scenario that loses some. */
export const replicaLossRate = 0.2

/** Everybody may tell everybody twenty times a second, also where they are 48 and nothing arrives. */
export const replicaCaps = { messages: 40_000 }

/** What clients ask, and when the last update or the last heal is. */
type ReplicaWorkload = { requests: TimedRequest[]; lastAt: number; nodes?: string[] } & Partial<Plan>

/** When all replicas must be equal, clients read every one, and a little later the run ends. */
export function buildReplicaPlan(
  contract: Contract,
  { requests, lastAt, nodes = replicaIds, ...more }: ReplicaWorkload,
): PlanDraft {
  const equalAt = lastAt + convergeWithinMs + 100
  return buildPeriodicPlan(nodes, [...requests, ...readAllNodes(equalAt, nodes)], {
    ...{ contract, observe: elementsObserver, caps: replicaCaps, until: equalAt + 400 },
    ...more,
  })
}
