import type { EventOf } from '../../../simulator/trace/event.ts'
import type { Operation, SentMessage } from '../../../simulator/trace/trace-index.ts'
import type { Run } from '../run.ts'

/**
 * Nodes of which each waited for the next one's answer. In a `circle` the last one stands in the row before; one that
 * is `silent` got the question and did not answer it in the whole run.
 */
export type WaitChain = { nodes: string[]; end: 'circle' | 'silent' | 'open' }

type Moment = { id: number; at: number }
type Wait = { question: SentMessage; ms: number }

/**
 * Whom a node waited for, with a client's request to answer, and whom that one waited for meanwhile, for most of the
 * time. One wait alone is no row.
 */
export function findWaitChain(run: Run, { node, sent }: Operation, until: Moment): WaitChain | undefined {
  const nodes = [node]
  let end: WaitChain['end'] = 'open'
  let leastMs = 0
  for (let request = sent; ; ) {
    const longest = longestWait(run, request, until)
    if (longest === undefined || longest.ms <= leastMs) break
    if (nodes.length === 1) leastMs = longest.ms / 2
    request = longest.question
    const { dest } = request.event
    const isCircle = nodes.includes(dest)
    nodes.push(dest)
    end =
      request.reply === undefined && request.deliveries.length > 0 ? 'silent' : isCircle ? 'circle' : 'open'
    if (isCircle) break
  }
  return nodes.length > 2 ? { nodes, end } : undefined
}

/** Of what a request made its receiver ask others, what had no answer longest; the receiver had not answered before. */
function longestWait(
  run: Run,
  { deliveries: [arrival], reply }: SentMessage,
  until: Moment,
): Wait | undefined {
  if (arrival === undefined) return undefined
  return run.index.serverMessages
    .filter(
      ({ event, isReply }) =>
        event.src === arrival.dest &&
        event.id < until.id &&
        event.body.msg_id !== undefined &&
        !isReply &&
        comesOf(run, event, arrival),
    )
    .flatMap((question): Wait[] => {
      const told = question.reply?.deliveries[0]
      const end = told !== undefined && told.id < until.id ? told : until
      const isOver = reply !== undefined && reply.event.id < end.id
      return isOver ? [] : [{ question, ms: end.at - question.event.at }]
    })
    .sort((a, b) => b.ms - a.ms)[0]
}

/** Whether one event led to the other, through whatever messages and timers. */
function comesOf({ trace }: Run, { cause }: EventOf<'send'>, { id }: Moment): boolean {
  let at = cause
  while (at !== undefined && at > id) at = trace.events[at]?.cause
  return at === id
}
