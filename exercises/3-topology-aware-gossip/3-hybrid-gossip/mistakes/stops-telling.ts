import {
  cite,
  findNodesMissingValue,
  findValuesInBody,
  formatTime,
  formatValue,
  getSendTrigger,
  getWrittenValues,
  type Mistake,
  runEndTime,
} from '#checks'
import { broadcastWorkload as workload } from '#scenarios'
import { containsValue, valueKey } from '#trace'
import { findGossip } from '../checks/message-kinds.ts'

export const oldValuesNotGossiped: Mistake = {
  slug: 'stops-telling',
  title: 'Old values are no longer gossiped',
  cause:
    'The node stops gossiping a value once it is old, has been sent, or no longer fits in a batch. If a fault made a peer miss that value, the peer never receives it.',
  fix: 'Keep gossiping values no matter how old they are. Alternatively, let each peer request the values that it is missing.',
  *evidence(run, finding) {
    const value = finding?.value
    if (value === undefined) return
    const values = getWrittenValues(run, workload)
    const gossip = findGossip(run).filter(({ event }) => findValuesInBody(event.body, values).size > 0)
    // In a pull protocol, a value may go unsent simply because no node requested it.
    if (gossip.some((sent) => getSendTrigger(run, sent).kind !== 'timer')) return
    const copies = gossip.filter(({ event }) => containsValue(event.body, value))
    const last = copies.at(-1)?.event
    if (last === undefined || last.at > runEndTime(run) - abandonedAfterMs) return
    const missing = findNodesMissingValue(run, valueKey(value))
    // Later gossip over a working link rules out a dead timer or an evicted peer.
    const later = gossip.find(
      ({ event, deliveries }) =>
        event.at > last.at &&
        deliveries.length > 0 &&
        missing.includes(event.dest) &&
        copies.some((copy) => copy.event.src === event.src),
    )?.event
    if (later === undefined) return
    yield cite(
      [last],
      `No node gossiped ${formatValue(value)} after ${formatTime(last.at)}. ${later.src} had it, but gossiped only other values to ${later.dest} at ${formatTime(later.at)}.`,
    )
  },
}

/** A value that hasn't been gossiped for this long is considered abandoned. */
const abandonedAfterMs = 5000
