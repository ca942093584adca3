import {
  cite,
  findTriggeringSender,
  formatKeyValue,
  formatTime,
  formatValue,
  getStoreHistory,
  type Mistake,
} from '#checks'
import type { EventOf } from '#trace'

export const arrivalOrderWins: Mistake = {
  slug: 'arrival-order-wins',
  title: 'Last arrival wins',
  cause:
    'The node lets the last entry to arrive win, either in all cases or when timestamps tie. Messages get reordered, so the winner varies between nodes and over time.',
  fix: 'Keep the entry with the later timestamp. Break ties by node ID, then by a per-node sequence number.',
  /** Gossip replaced value A with B, and also B with A. Client writes don't count, because they always overwrite. */
  *evidence(run) {
    const history = getStoreHistory(run)
    const replacements = new Map<string, EventOf<'learn'>>()
    for (const span of history.allSpans) {
      const { node, id, at } = span.startEvent
      const previous = history.spans(node, span.key).findLast(({ startEvent }) => startEvent.id < id)
      const isGossip = run.trace.plan.nodes.includes(findTriggeringSender(run, span.startEvent) ?? '')
      if (previous === undefined || previous.entryId === span.entryId || !isGossip) continue
      const reverse = replacements.get(`${span.entryId} > ${previous.entryId}`)
      if (reverse !== undefined)
        yield cite(
          [reverse, span.startEvent],
          `At ${formatTime(reverse.at)}, ${reverse.node} replaced ${formatKeyValue(span)} with ${formatValue(previous.value)}. At ${formatTime(at)}, ${node} did the reverse.`,
        )
      replacements.set(`${previous.entryId} > ${span.entryId}`, span.startEvent)
    }
  },
}
