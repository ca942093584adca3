import { formatOccurrences, formatTime, formatType } from '../../common/format.ts'
import { cite } from '../checks/evidence.ts'
import type { Mistake } from './mistake.ts'

/** How many of a node's requests must each follow another peer's reply. Fewer could be a coincidence. */
const minOccurrences = 5

export const sequentialRpcs: Mistake = {
  slug: 'sequential-rpcs',
  title: 'Sequential RPCs',
  cause:
    "The round seems to wait for each peer's reply before it contacts the next. " +
    'One lost message then blocks the rest of the round until the request times out.',
  fix:
    "Send to all of a round's peers without waiting for replies. " +
    "Handle each reply or timeout in the background, or send one-way messages if you don't need a reply.",
  exampleTask: '1.3',
  /** Detects a node that waits for one peer's reply before it sends to the next. */
  *evidence(run) {
    for (const node of run.nodes) {
      const requests = run.forwards({ from: node })
      // Two requests with the same cause were sent concurrently.
      if (new Set(requests.map(({ event }) => event.cause)).size < requests.length) continue
      const chained = requests.flatMap(({ event }) => {
        const { from, message } = run.triggerOf(event)
        return message?.isReply && from !== event.dest ? [{ event, previousPeer: from }] : []
      })
      if (chained.length < minOccurrences) continue
      for (const { event, previousPeer } of chained)
        yield cite(
          [event],
          `${node} never sent to two nodes at once. ` +
            `It sent ${event.dest} ${formatType(event.body.type)} ` +
            `only when ${previousPeer}'s reply arrived at ${formatTime(event.at)}. ` +
            `This happened ${formatOccurrences(chained.length)}.`,
        )
    }
  },
}
