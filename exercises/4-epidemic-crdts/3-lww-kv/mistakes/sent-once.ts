import {
  cite,
  findMessagesContaining,
  findSearchToken,
  formatKeyValue,
  formatTime,
  getStoreHistory,
  type Mistake,
  type Run,
} from '#checks'
import { findPeersMissing, findWinners, getUpdates, storedUpdateAt } from '../checks/updates.ts'

export const noRetransmission: Mistake = {
  slug: 'sent-once',
  title: 'No retransmission',
  cause: 'Each write is sent to the peers only once, so a dropped message is never recovered.',
  fix: 'Periodically send the store to a random peer with node.every(200, …). Later rounds then make up for lost messages.',
  *evidence(run, finding) {
    if (run.trace.end.kind !== 'finished' || resendsOnTimer(run)) return
    for (const winner of findWinners(run)) {
      const token = findSearchToken(winner.value)
      if (token === undefined || (finding && finding.value !== winner.entryId)) continue
      for (const node of findPeersMissing(run, winner)) {
        const messages = findMessagesContaining(run, token, node)
        const last = messages.at(-1)
        if (last === undefined || messages.some(({ deliveries }) => deliveries.length > 0)) continue
        const { src, at } = last.event
        // A sender that no longer has the entry can't resend it.
        if (storedUpdateAt(run, src, winner.key) !== winner || run.trace.plan.until - at < retryWindowMs)
          continue
        yield cite(
          [getStoreHistory(run).entryAt(src, winner.key)?.startEvent, last],
          `At ${formatTime(at)}, ${src} sent ${formatKeyValue(winner)} to ${node}, and the message was dropped. No node sent it to ${node} again.`,
        )
      }
    }
  },
  isRefutedBy: resendsOnTimer,
}

/** A program that retries would have done so within this time. */
const retryWindowMs = 4000

/** A program that retries and then gives up has a different bug. */
function resendsOnTimer(run: Run): boolean {
  const { plan, events } = run.trace
  const tokens = getUpdates(run).flatMap(({ value }) => findSearchToken(value) ?? [])
  return tokens.some((token) =>
    plan.nodes.some((node) =>
      findMessagesContaining(run, token, node).some(
        ({ event }, index, all) =>
          events[event.cause ?? -1]?.kind === 'timer' &&
          all.findIndex((first) => first.event.src === event.src) < index,
      ),
    ),
  )
}
