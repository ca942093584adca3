import { formatTime, type Mistake, pluralize, type Run } from '#checks'
import type { TraceEvent } from '#trace'
import { findBuyRequests, findTransfers, getArrival } from '../checks/seats.ts'

export const refusesThenAsks: Mistake = {
  slug: 'refuses-then-asks',
  title: 'The buyer is refused before the others are asked',
  cause:
    'A node that has none left refuses at once, and only then asks the others. What they give comes when the buyer has gone; it serves the next one, if there is one.',
  fix: 'Ask first and wait for what comes: a buyer stays for 1 s. An async handler may await node.rpc before it answers.',
  supersedes: ['shares-stay'],
  /** Seats came in answer to what the node asked because of a buyer that it refused in the same step. */
  evidence(run) {
    for (const buy of findBuyRequests(run)) {
      const arrival = getArrival(buy)
      const refusal = buy.sent.reply?.event
      if (buy.outcome !== 'refused' || arrival === undefined || refusal?.cause !== arrival.id) continue
      const gain = findTransfers(run).find(
        ({ node, amount, at, cause }) =>
          node === buy.node && amount > 0 && at > refusal.at && comesFrom(run, cause, arrival.id),
      )
      if (gain === undefined) continue
      return `${buy.client} came to ${buy.node} at ${formatTime(buy.invokedAt)} and was refused at once. ${buy.node} asked the others in the same moment, and at ${formatTime(gain.at)} it had ${pluralize(gain.amount, 'seat')}.`
    }
    return undefined
  },
}

function comesFrom({ trace }: Run, event: TraceEvent, origin: number): boolean {
  for (let one: TraceEvent | undefined = event; one !== undefined; one = trace.events[one.cause ?? -1]) {
    if (one.id === origin) return true
  }
  return false
}
