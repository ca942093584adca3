import { valueKey } from '../../../simulator/protocol/message.ts'
import type { EventOf } from '../../../simulator/trace/event.ts'
import type { Run } from '../run.ts'
import { getOutgoingGossip } from './outgoing-gossip.ts'
import type { StallPattern } from './pattern.ts'
import type { PropagationStall } from './stall.ts'

/** A completed RPC and the keys of the values that it carried. */
type Rpc = { request: EventOf<'send'>; reply: EventOf<'deliver'>; keys: ReadonlySet<string> }

/**
 * Clearing a queue when a reply arrives loses the values queued during the RPC. Matches only if no such value was
 * ever sent, and at least one other value was.
 */
export function matchArrivedDuringRpc({ run, value, from, to }: PropagationStall): StallPattern | undefined {
  const rpcs = findRpcs(run, from, to)
  if (rpcs.length === 0) return undefined
  const sent = new Set(
    getOutgoingGossip(run, from).flatMap(({ event, keys }) => (event.dest === to ? [...keys] : [])),
  )
  const key = valueKey(value)
  const rpc = findPendingRpc(rpcs, key, run.index.replicaState.get(key)?.learned.get(from))
  if (rpc === undefined) return undefined
  const [duringRpc, outsideRpc] = [new Set<string>(), new Set<string>()]
  for (const [key, { learned }] of run.index.replicaState)
    if (learned.has(from))
      (findPendingRpc(rpcs, key, learned.get(from)) === undefined ? outsideRpc : duringRpc).add(key)
  if ([...duringRpc].some((key) => sent.has(key)) || ![...outsideRpc].some((key) => sent.has(key)))
    return undefined
  const { request, reply } = rpc
  return {
    kind: 'arrived-during-rpc',
    requestType: request.body.type,
    requestedAt: request.at,
    repliedAt: reply.at,
  }
}

/** Skips RPCs that carried the value, because the trace records a handler's `learn` events after its sends. */
function findPendingRpc(
  rpcs: readonly Rpc[],
  key: string,
  learn: EventOf<'learn'> | undefined,
): Rpc | undefined {
  return rpcs.find(
    ({ request, reply, keys }) =>
      learn !== undefined && request.id < learn.id && learn.id < reply.id && !keys.has(key),
  )
}

function findRpcs(run: Run, from: string, to: string): Rpc[] {
  return getOutgoingGossip(run, from).flatMap(({ event, keys }) => {
    const [reply] = run.index.sent[event.message]?.reply?.deliveries ?? []
    return event.dest === to && reply !== undefined ? [{ request: event, reply, keys }] : []
  })
}
