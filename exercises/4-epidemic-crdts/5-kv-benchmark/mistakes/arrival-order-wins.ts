import {
  type EntrySpan,
  formatKeyValue,
  formatTime,
  formatValue,
  getStoreHistory,
  type Mistake,
  type Run,
} from '#checks'
import { type Body, containsValue, type EventOf, type Json } from '#trace'
import { findWrite } from '../checks/writes.ts'

export const arrivalOrderWins: Mistake = {
  slug: 'arrival-order-wins',
  title: 'Last arrival wins',
  cause:
    'The node lets the last entry to arrive win, either in all cases or when timestamps tie. Messages get reordered, so the winner varies between nodes and over time.',
  fix: 'Keep the entry with the later timestamp. Break ties by node ID, then by a per-node sequence number.',
  supersedes: ['tie-keeps-own', 'never-converges'],
  /** Gossip replaced value A with B, and also B with A. Client writes don't count, because they always overwrite. */
  evidence(run) {
    const history = getStoreHistory(run)
    const replacements = new Map<string, EventOf<'learn'>>()
    for (const span of history.allSpans) {
      const { node, id, at } = span.startEvent
      const previous = history.spans(node, span.key).findLast(({ startEvent }) => startEvent.id < id)
      if (previous === undefined || previous.entryId === span.entryId || !arrivedByGossip(run, span)) continue
      const reverse = replacements.get(`${span.entryId} > ${previous.entryId}`)
      if (reverse !== undefined)
        return `At ${formatTime(reverse.at)}, ${reverse.node} replaced ${formatKeyValue(span)} with ${formatValue(previous.value)}. At ${formatTime(at)}, ${node} did the reverse.`
      replacements.set(`${previous.entryId} > ${span.entryId}`, span.startEvent)
    }
    return undefined
  },
}

function arrivedByGossip(run: Run, span: EntrySpan): boolean {
  const write = findWrite(run, span)
  if (write === undefined) return false
  return run.index.serverMessages.some(
    ({ event, deliveries }) =>
      event.dest === span.startEvent.node &&
      deliveries.some(({ at }) => at === span.startEvent.at) &&
      containsJson(event.body, write.value),
  )
}

function containsJson(body: Body, value: Json): boolean {
  if (typeof value === 'string' || typeof value === 'number') return containsValue(body, value)
  return JSON.stringify(body).includes(JSON.stringify(value))
}
