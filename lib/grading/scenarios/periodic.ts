import type { Contract } from '../../simulator/protocol/contract.ts'
import type { Body, Value } from '../../simulator/protocol/message.ts'
import type { Rng } from '../../simulator/random.ts'
import type { Plan, PlanDraft, PlannedOperation } from '../../simulator/trace/plan.ts'
import type { ReplySchemas } from '../checks/requests/replies.ts'
import { broadcastContract, broadcastObserver, broadcastReplySchemas } from './broadcast.ts'
import { pickRandom, randomDistinctValues } from './sampling.ts'

// Gossip on a timer that clients can set: `configure` besides the broadcast workload, and no topology.

const { topology: _map, ...valuesContract } = broadcastContract
const { topology: _told, ...valuesAnswers } = broadcastReplySchemas

export const periodicContract: Contract = {
  ...valuesContract,
  configure: { fanout: 'integer', gossip_interval_ms: 'number' },
}

export const periodicReplySchemas: ReplySchemas = {
  ...valuesAnswers,
  configure: { type: 'configure_ok', fields: [] },
}

/** A client's request at a node. */
export type TimedRequest = { at: number; node: string; body: Body }

export function configureRequest(at: number, node: string, fanout: number, intervalMs: number): TimedRequest {
  return { at, node, body: { type: 'configure', fanout, gossip_interval_ms: intervalMs } }
}

export function broadcastRequest(at: number, node: string, message: Value): TimedRequest {
  return { at, node, body: { type: 'broadcast', message } }
}

/** Moments that are equally far apart. */
export function evenlySpacedTimes({
  from,
  to,
  everyMs,
}: {
  from: number
  to: number
  everyMs: number
}): number[] {
  return Array.from({ length: Math.floor((to - from) / everyMs) + 1 }, (_, index) => from + index * everyMs)
}

/** Every node is read once at this time, or asked something else that has no fields. */
export function readAllNodes(at: number, nodes: readonly string[], type = 'read'): TimedRequest[] {
  return nodes.map((node) => ({ at, node, body: { type } }))
}

/** So many values at random nodes, one every `everyMs`. */
export function randomBroadcasts(
  random: Rng,
  nodes: readonly string[],
  { count, from, everyMs }: { count: number; from: number; everyMs: number },
): TimedRequest[] {
  return randomDistinctValues(random, count).map((message, index) =>
    broadcastRequest(from + everyMs * index, pickRandom(random, nodes), message),
  )
}

/** A run among nodes that may all talk to each other. Each request has a client of its own, so that none waits. */
export function buildPeriodicPlan(
  nodes: string[],
  requests: TimedRequest[],
  more: Partial<Plan> & { until: number },
): PlanDraft {
  const operations = requests.map(
    ({ at, node, body }, index): PlannedOperation => ({ at, client: `c${index + 1}`, node, body }),
  )
  return {
    nodes,
    latency: { kind: 'uniform', min: 5, max: 20 },
    faults: [],
    operations,
    observe: broadcastObserver,
    contract: periodicContract,
    ...more,
  }
}
