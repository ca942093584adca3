import {
  cite,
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
  title: 'Elements are not deduplicated',
  cause:
    'The replica appends every element to an array. Gossip delivers elements repeatedly, so they appear more than once.',
  fix: 'In both add and merge, use a set or check for duplicates before appending. Even a single merge request can repeat an element.',
  *evidence(run, finding) {
    const { trace, index } = run
    const writes = getWritesByValue(run, workload)
    for (const event of trace.events) {
      if (event.kind !== 'repeat' || event.value !== (finding?.value ?? event.value)) continue
      const { node, value, at } = event
      const requests = (writes.get(valueKey(value)) ?? []).filter(
        (operation) => operation.node === node && operation.invokedAt <= at,
      )
      const gossiped = index.serverMessages.filter(
        (sent) =>
          sent.event.dest === node &&
          containsValue(sent.event.body, value) &&
          sent.deliveries.some((delivery) => delivery.at <= at),
      )
      const isRepeatedInRequest = requests.some(({ request }) =>
        containsTwice(request[workload.merge?.valuesField ?? ''], value),
      )
      if (!isRepeatedInRequest && requests.length + gossiped.length < 2) continue
      if (!isRepeatedInRequest && hasDeduplicated(run, event)) return
      const times = requests.length + gossiped.length
      const occurrences = isRepeatedInRequest ? 'twice in one list' : formatOccurrences(times)
      yield cite(
        [event],
        `${node} received ${formatValue(value)} ${occurrences}, and at ${formatTime(at)} its "${workload.readType}" returned it more than once.`,
      )
    }
  },
}

/**
 * Whether the handler that stored a duplicate had already skipped another one. If so, the program does deduplicate,
 * just incorrectly.
 */
function hasDeduplicated(run: Run, { cause }: TraceEvent): boolean {
  const { trace, index } = run
  const bodyOf = (event: TraceEvent | undefined) =>
    event?.kind === 'deliver' ? index.sent[event.message]?.event.body : undefined
  const type = bodyOf(trace.events[cause ?? -1])?.type
  const history = getReplicaHistory(run)
  const repeats = trace.events.flatMap((event) => (event.kind === 'repeat' ? [event] : []))
  const isRepeated = (replica: string, key: string) =>
    repeats.some(({ node, value }) => node === replica && valueKey(value) === key)
  const isSkippedDuplicate = (event: TraceEvent) =>
    event.kind === 'deliver' &&
    bodyOf(event)?.type === type &&
    [...history.keysInMessage(bodyOf(event))].some(
      (key) => history.hadValue(event.dest, key, event) && !isRepeated(event.dest, key),
    )
  const first = repeats.find((repeat) => bodyOf(trace.events[repeat.cause ?? -1])?.type === type)
  return trace.events.slice(0, (first?.cause ?? -1) + 1).some(isSkippedDuplicate)
}

function containsTwice(list: unknown, value: unknown): boolean {
  return Array.isArray(list) && list.indexOf(value) !== list.lastIndexOf(value)
}
