import type { Contract } from '../../simulator/protocol/contract.ts'
import type { Value } from '../../simulator/protocol/message.ts'
import type { Rng } from '../../simulator/random.ts'
import type { ReplySchemas } from '../checks/requests/replies.ts'
import { broadcastContract, broadcastObserver, broadcastReplySchemas } from './broadcast.ts'
import type { ClientRequest } from './define-plans.ts'
import { pickRandom, randomDistinctValues } from './sampling.ts'

// Periodic gossip uses the broadcast workload, with `configure` in place of `topology`.

const { topology: _request, ...baseContract } = broadcastContract
const { topology: _reply, ...baseReplySchemas } = broadcastReplySchemas

export const periodicContract: Contract = {
  ...baseContract,
  configure: { fanout: 'integer', gossip_interval_ms: 'number' },
}

export const periodicReplySchemas: ReplySchemas = {
  ...baseReplySchemas,
  configure: { type: 'configure_ok', fields: {} },
}

/** For `definePlans`: a fully connected cluster. */
export const periodicDefaults = { contract: periodicContract, observe: broadcastObserver }

export function readRequest(at: number, node: string): ClientRequest {
  return { at, node, body: { type: 'read' } }
}

export function configureRequest(
  at: number,
  node: string,
  fanout: number,
  intervalMs: number,
): ClientRequest {
  return { at, node, body: { type: 'configure', fanout, gossip_interval_ms: intervalMs } }
}

export function broadcastRequest(at: number, node: string, message: Value): ClientRequest {
  return { at, node, body: { type: 'broadcast', message } }
}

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

export function randomBroadcasts(
  rng: Rng,
  nodes: readonly string[],
  { count, from, everyMs }: { count: number; from: number; everyMs: number },
): ClientRequest[] {
  return randomDistinctValues(rng, count).map((message, index) =>
    broadcastRequest(from + everyMs * index, pickRandom(rng, nodes), message),
  )
}
