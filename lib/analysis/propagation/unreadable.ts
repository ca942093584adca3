import { memoizeFold, memoizePerRun } from '../../rules/checks/memoize-per-run.ts'
import type { TraceEvent } from '../../simulator/trace/event.ts'
import type { NetworkView } from './network-view.ts'

/** A node's state is unknown from the event `from`. It's known again at `to`, when a read shows a change or the node crashes. */
type UnreadableSpan = { node: string; from: Pick<TraceEvent, 'id' | 'at'>; to?: TraceEvent }

const listFailedReads = memoizeFold(() => {
  const spans: UnreadableSpan[] = []
  function append(event: TraceEvent): void {
    if (event.kind === 'unreadable')
      spans.push({ node: event.node, from: { id: event.cause ?? event.id, at: event.at } })
    if (event.kind === 'learn' || event.kind === 'forget' || event.kind === 'crash')
      for (const span of spans) if (span.node === event.node) span.to ??= event
  }
  return { append, read: () => spans }
})

/** A node is read after each call, so it's never read after the call that ended the run. */
const listSpans = memoizePerRun((network: NetworkView): UnreadableSpan[] => {
  const { end, events } = network.trace
  if (end.kind !== 'threw') return listFailedReads(network)
  const { node, at } = end
  const call = events.findLast((event) => event.kind === 'deliver' && event.dest === node)
  const wasRead = call?.at !== at || events.some((event) => 'value' in event && event.cause === call.id)
  return [...listFailedReads(network), { node, from: wasRead ? { id: events.length, at } : call }]
})

/** Whether we couldn't read the node's state just after the event `id`, or else at the end of the instant `at`. */
export function isUnreadable(network: NetworkView, node: string, at: number, id = Infinity): boolean {
  return listSpans(network).some(({ node: other, from, to }) => {
    const hasEnded = to !== undefined && to.at <= at && (to.cause ?? to.id) <= id
    return other === node && from.at <= at && from.id <= id && !hasEnded
  })
}

/** A trace records only the first of a node's identical failed reads, so any state after one may be out of date. */
export function hasFailedRead(network: NetworkView, at: number): boolean {
  return listSpans(network).some(({ from }) => from.at <= at)
}
