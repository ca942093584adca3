import {
  findMessagesContaining,
  findSearchToken,
  formatKeyValue,
  formatTime,
  type Mistake,
  step,
} from '#checks'
import type { SentMessage } from '#trace'
import { findPeersMissing, findWinners, storedUpdateAt } from '../checks/updates.ts'

export const noRetransmission: Mistake = {
  slug: 'sent-once',
  title: 'No retransmission',
  cause: 'Each write is sent to the peers only once, so a dropped message is never recovered.',
  fix: 'Periodically send the store to a random peer with node.every(200, …). Later rounds then make up for lost messages.',
  evidence(run) {
    if (run.trace.end.kind !== 'finished') return undefined
    for (const winner of findWinners(run)) {
      const token = findSearchToken(winner.value)
      if (token === undefined) continue
      for (const node of findPeersMissing(run, winner)) {
        const messages = findMessagesContaining(run, token, node)
        const last = messages.at(-1)
        if (last === undefined || !messages.every(isDropped)) continue
        // A sender that no longer has the entry can't resend it.
        if (storedUpdateAt(run, last.event.src, winner.key) !== winner) continue
        if (run.trace.plan.until - last.event.at < retryWindowMs) continue
        return `At ${formatTime(last.event.at)}, ${step.sent(last, token).text} No node resent ${formatKeyValue(winner)} to ${node} before the run ended at ${formatTime(run.trace.plan.until)}.`
      }
    }
    return undefined
  },
}

/** A program that retries would have done so within this time. */
const retryWindowMs = 4000

function isDropped({ deliveries, drops }: SentMessage): boolean {
  return deliveries.length === 0 && drops.some(({ reason }) => reason === 'loss' || reason === 'cut')
}
