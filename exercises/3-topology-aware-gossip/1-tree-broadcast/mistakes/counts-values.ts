import { findTreeInfos, formatTime, getReplicaHistory, type Mistake, pluralize } from '#checks'
import { findCopies } from '../checks/copies.ts'

export const countsValues: Mistake = {
  slug: 'counts-values',
  title: 'message_count counts values instead of copies',
  cause:
    'The node counts each value once, no matter how many neighbors it sends the value to. It should count every copy that it sends.',
  fix: 'Increment the counter next to each node.send or node.rpc call that sends a value.',
  /** Every `message_count` in the run matches the same misinterpretation: values forwarded, stored or received. */
  evidence(run) {
    if (run.trace.plan.nodes.length < minNodes) return undefined
    const allCopies = findCopies(run)
    const history = getReplicaHistory(run)
    const matches = { forwarded: true, stored: true, received: true }
    let mismatch: { node: string; at: number; messageCount: number; copies: number } | undefined
    for (const { node, at, arrivalEventId, messageCount } of findTreeInfos(run)) {
      const sentCopies = allCopies.filter(
        ({ sent }) => sent.event.src === node && sent.event.id < arrivalEventId,
      )
      if (typeof messageCount !== 'number') return undefined
      if (messageCount !== new Set(sentCopies.map(({ key }) => key)).size) matches.forwarded = false
      if (messageCount !== history.keysAt(node, { id: arrivalEventId }).length) matches.stored = false
      const received = allCopies.filter(
        ({ sent: { event, deliveries } }) =>
          event.dest === node && (deliveries[0]?.id ?? arrivalEventId) < arrivalEventId,
      )
      if (messageCount !== received.length) matches.received = false
      if (messageCount !== sentCopies.length && mismatch === undefined)
        mismatch = { node, at, messageCount, copies: sentCopies.length }
    }
    const interpretation = (['forwarded', 'stored', 'received'] as const).find((name) => matches[name])
    if (mismatch === undefined || interpretation === undefined) return undefined
    const { node, at, messageCount, copies } = mismatch
    return `At ${formatTime(at)}, ${node} reported message_count: ${messageCount} after sending ${pluralize(copies, 'copy', 'copies')}. Every reply in this run gives the number of distinct values the node had ${interpretation}.`
  },
}

/** With two nodes, the number of copies equals the number of values. */
const minNodes = 3
