import {
  formatOccurrences,
  formatTime,
  formatValue,
  getReplicaHistory,
  getWritesByValue,
  type Mistake,
  type Run,
} from '#checks'
import { containsValue, type TraceEvent, valueKey } from '#trace'
import { workload } from '../bounds.ts'

export const listNotSet: Mistake = {
  slug: 'list-not-set',
  title: 'A list is kept, and not a set',
  cause:
    'Elements are put into an array as they come. Gossip brings the same element again and again, so a replica that has heard it twice holds it twice.',
  fix: 'Keep the elements in a Set, or ask whether one is there before you push it: for what a client adds, and for what comes with a merge, where one list may hold it twice.',
  supersedes: ['new-count-off'],
  /** A value came to a node more than once, and then stands in its list more than once. */
  evidence(run) {
    const { trace, index } = run
    const writes = getWritesByValue(run, workload)
    for (const event of trace.events) {
      if (event.kind !== 'repeat') continue
      const { node, value, at } = event
      const told = (writes.get(valueKey(value)) ?? []).filter(
        (operation) => operation.node === node && operation.invokedAt <= at,
      )
      const gossiped = index.serverMessages.filter(
        (sent) =>
          sent.event.dest === node &&
          containsValue(sent.event.body, value) &&
          sent.deliveries.some((delivery) => delivery.at <= at),
      )
      const inOne = told.some(({ request }) => isTwiceIn(request[workload.merge?.list ?? ''], value))
      if (!inOne && told.length + gossiped.length < 2) continue
      if (!inOne && hasAsked(run, event)) return undefined
      const times = told.length + gossiped.length
      const so = inOne ? 'twice in one list' : formatOccurrences(times)
      return `${formatValue(value)} came to ${node} ${so}, and at ${formatTime(at)} ${node}'s "${workload.read}" shows it more than once.`
    }
    return undefined
  },
}

/**
 * Whether a message of the same type brought, no later than that first led to a repetition, what its node showed already
 * and what never stood there twice: then the program asks what is there, if in a wrong way.
 */
function hasAsked(run: Run, { cause }: TraceEvent): boolean {
  const { trace, index } = run
  const bodyOf = (event: TraceEvent | undefined) =>
    event?.kind === 'deliver' ? index.sent[event.message]?.event.body : undefined
  const type = bodyOf(trace.events[cause ?? -1])?.type
  const knowing = getReplicaHistory(run)
  const repeats = trace.events.flatMap((event) => (event.kind === 'repeat' ? [event] : []))
  const isRepeated = (at: string, key: string) =>
    repeats.some(({ node, value }) => node === at && valueKey(value) === key)
  const bringsKnown = (event: TraceEvent) =>
    event.kind === 'deliver' &&
    bodyOf(event)?.type === type &&
    [...knowing.keysInMessage(bodyOf(event))].some(
      (key) => knowing.hadValue(event.dest, key, event) && !isRepeated(event.dest, key),
    )
  const first = repeats.find((repeat) => bodyOf(trace.events[repeat.cause ?? -1])?.type === type)
  return trace.events.slice(0, (first?.cause ?? -1) + 1).some(bringsKnown)
}

function isTwiceIn(list: unknown, value: unknown): boolean {
  return Array.isArray(list) && list.indexOf(value) !== list.lastIndexOf(value)
}
