import type { EventOf } from '../../../simulator/trace/event.ts'
import type { Operation, SentMessage } from '../../../simulator/trace/trace-index.ts'
import type { TracePoint } from '../../../simulator/trace/writes.ts'
import type { Run } from '../run.ts'

/**
 * Each node waited for a reply from the next. The chain ends in `cycle` if the last node also appears earlier,
 * and in `no-reply` if the last node received the request but never replied.
 */
export type WaitChain = { nodes: string[]; end: 'cycle' | 'no-reply' | 'open' }

type Wait = { rpc: SentMessage; ms: number }

/**
 * Follows the RPCs that blocked a client request. Each wait must last more than half as long as the first,
 * and a chain needs at least two waits.
 */
export function findWaitChain(run: Run, { node, sent }: Operation, until: TracePoint): WaitChain | undefined {
  const nodes = [node]
  let end: WaitChain['end'] = 'open'
  let minWaitMs = 0
  for (let request = sent; ;) {
    const longest = findLongestWait(run, request, until)
    if (longest === undefined || longest.ms <= minWaitMs) break
    if (nodes.length === 1) minWaitMs = longest.ms / 2
    request = longest.rpc
    const { dest } = request.event
    const isCycle = nodes.includes(dest)
    nodes.push(dest)
    const isUnanswered = request.reply === undefined && request.deliveries.length > 0
    if (isUnanswered) end = 'no-reply'
    else end = isCycle ? 'cycle' : 'open'
    if (isCycle) break
  }
  return nodes.length > 2 ? { nodes, end } : undefined
}

/** The slowest RPC that a request's receiver waited for before it replied. */
function findLongestWait(
  run: Run,
  { deliveries: [arrival], reply }: SentMessage,
  until: TracePoint,
): Wait | undefined {
  if (arrival === undefined) return undefined
  return run
    .forwards({ from: arrival.dest })
    .filter(
      ({ event }) =>
        event.id < until.id && event.body.msg_id !== undefined && isCausedBy(run, event, arrival),
    )
    .flatMap((rpc): Wait[] => {
      const response = rpc.reply?.deliveries[0]
      const end = response !== undefined && response.id < until.id ? response : until
      const hadReplied = reply !== undefined && reply.event.id < end.id
      return hadReplied ? [] : [{ rpc, ms: end.at - rpc.event.at }]
    })
    .sort((a, b) => b.ms - a.ms)[0]
}

/** Follows `cause` links transitively. */
function isCausedBy({ trace }: Run, { cause }: EventOf<'send'>, { id }: TracePoint): boolean {
  let ancestorId = cause
  while (ancestorId !== undefined && ancestorId > id) ancestorId = trace.events[ancestorId]?.cause
  return ancestorId === id
}
