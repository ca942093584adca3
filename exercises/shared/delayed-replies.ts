// A node may queue a request, and then apply it and reply from a timer, as in a group commit. Such a request may take
// effect at any moment between its arrival and its reply.
import type { Run } from '#checks'
import type { EventOf, Operation, TracePoint } from '#trace'

/** The reply, unless the node sent it while it was handling the request's arrival. */
export function findDelayedReply({ sent }: Operation): EventOf<'send'> | undefined {
  const reply = sent.reply?.event
  return reply?.cause === sent.deliveries[0]?.id ? undefined : reply
}

/**
 * The point just after the handler or timer that sent the reply. The trace records its state changes after its sends,
 * although they may have happened before them.
 */
export function findEndOfHandler({ trace }: Run, { id, at, cause }: EventOf<'send'>): TracePoint {
  let last = id
  for (let next = id + 1; trace.events[next]?.at === at; next++)
    if (trace.events[next]?.cause === cause) last = next
  return { id: last + 1, at }
}
