import { cite, findTreeInfos, getReplicaHistory, type Mistake } from '#checks'
import { findCopies } from '../checks/copies.ts'

export const countsValues: Mistake = {
  slug: 'counts-values',
  title: 'message_count counts values instead of copies',
  cause:
    'The node counts each value once, no matter how many neighbors it sends the value to. It should count every copy that it sends.',
  fix: 'Increment the counter next to each node.send or node.rpc call that sends a value.',
  /** Every `message_count` in the run matches the same misinterpretation: values forwarded, stored or received. */
  *evidence(run, finding) {
    if (finding?.reason !== 'wrong-message-count') return
    const allCopies = findCopies(run)
    const history = getReplicaHistory(run)
    const matches = { forwarded: true, stored: true, received: true }
    for (const { node, arrivalEventId, messageCount } of findTreeInfos(run)) {
      const sentCopies = allCopies.filter(
        ({ sent }) => sent.event.src === node && sent.event.id < arrivalEventId,
      )
      if (typeof messageCount !== 'number') return
      if (messageCount !== new Set(sentCopies.map(({ key }) => key)).size) matches.forwarded = false
      if (messageCount !== history.keysAt(node, { id: arrivalEventId }).length) matches.stored = false
      const received = allCopies.filter(
        ({ sent: { event, deliveries } }) =>
          event.dest === node && (deliveries[0]?.id ?? arrivalEventId) < arrivalEventId,
      )
      if (messageCount !== received.length) matches.received = false
    }
    const interpretation = (['forwarded', 'stored', 'received'] as const).find((name) => matches[name])
    if (interpretation === undefined) return
    yield cite(
      [run.trace.events[finding.steps.at(-1)?.eventId ?? -1]],
      `Every message_count in this run equals the number of values that the node had ${interpretation}.`,
    )
  },
}
