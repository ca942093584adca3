import { fail, format, groupBy, maxBy, type Run, step, subjects } from '#checks'
import { findPromptedSends } from '#gossip'
import { findPayloadValues, findWrites, broadcastWorkload as workload } from '#sets'
import type { Value } from '#trace'
import { getContentKey, type SentMessage, valueKey } from '#trace'

/** The deadline for replying to a client during a partition. */
export const replyWithinMs = 1000

/** The convergence deadline, measured from the last heal or the value's ack, whichever is later. */
export const healWithinMs = 5000

/** Per second, broadcast and blocked link. Above the 18 messages/s that task 1.3 allows, so that its gossip passes. */
export const retryLimit = 20

/** Messages per node per second during a partition, replies included, starting `settleMs` after the last write. */
const partitionTraffic = { limit: 10, settleMs: 2000 }

export const blockedForwards = subjects.define('no node sent anything over a partitioned link', (run) =>
  run.forwards().some(({ event }) => run.partitionAt(event.at, event)),
)

export function* limitsRetryRate(run: Run) {
  for (const { value, messages, limit } of findRetryBursts(run, run.forwards())) {
    const overLimit = messages[limit] as SentMessage
    const { src, dest, body, at } = overLimit.event
    const payload = value === undefined ? `the same "${body.type}" message` : format.value(value)
    const broadcastCount = limit / retryLimit
    const repeats = limit > retryLimit ? ` for each of ${broadcastCount} broadcasts of one value` : ''
    const howOften = format.times(messages.length)
    const partitionName = run.partitionAt(at, overLimit.event)?.name
    yield fail({
      reason: value === undefined ? 'probe-rate-exceeded' : 'retry-rate-exceeded',
      message:
        `${src} sent ${payload} to ${dest} ${howOften} in one second during the partition "${partitionName}". ` +
        `The limit is ${retryLimit} per second${repeats}.`,
      value,
      expected: limit,
      actual: messages.length,
      counted: value === undefined ? { noun: 'message', messages } : undefined,
      steps: [...messages.slice(0, 3), overLimit].map((sent) => step.sent(sent, value)),
    })
  }
}

export const quietPartitions = subjects.define(
  'writes never stopped during a partition',
  (run) => findQuietIntervals(run).length > 0,
)

export function* limitsPartitionTraffic(run: Run) {
  const { limit, settleMs } = partitionTraffic
  const writes = [...findWrites(run, workload).values()]
  for (const { partition, from, to } of findQuietIntervals(run)) {
    for (const node of run.nodes) {
      const idle = run.messages({ from: node, since: from, before: to })
      const busiest = findBusiestWindow(idle, 1000)
      const repeats = maxBy(
        groupBy(busiest, ({ event }) => `${event.dest} ${event.body.type}`).values(),
        ({ length }) => length,
      )
      const at = busiest[0]?.event.at ?? 0
      const last = repeats?.at(-1)?.event
      if (busiest.length <= limit || !repeats || !last) continue
      const valueCount = writes.filter(([first]) => first && first.invokedAt < at).length
      const messageCount = format.count(busiest.length, 'message')
      yield fail({
        reason: 'traffic-during-partition',
        message:
          `${node} sent ${messageCount} in one second during the partition "${partition.name}", counting replies. ` +
          `Once writes stop, the limit is ${limit}, however many values are pending.`,
        at,
        expected: limit,
        actual: busiest.length,
        counted: { noun: 'message', messages: busiest },
        steps: [
          valueCount > 0 &&
            step.note(
              Math.max(0, from - settleMs),
              `Clients had stopped after broadcasting ${format.count(valueCount, 'value')}.`,
            ),
          step.event(
            last,
            `${node} sent "${last.body.type}" to ${last.dest} ${format.times(repeats.length)} in that second.`,
          ),
        ],
      })
    }
  }
}

/** The parts of each partition that are at least `settleMs` after a write. */
function findQuietIntervals(run: Run) {
  const { settleMs } = partitionTraffic
  const writeTimes = run.requests('broadcast').map(({ invokedAt }) => invokedAt)
  return run.partitions.flatMap((partition) => {
    const until = Math.min(partition.to, run.endsAt)
    const starts = [partition.from - settleMs, ...writeTimes.filter((at) => at < until)]
    return starts.flatMap((lastWriteAt, index) => {
      const from = Math.max(partition.from, lastWriteAt + settleMs)
      const to = starts[index + 1] ?? until
      return from < to ? { partition, from, to } : []
    })
  })
}

/**
 * The seconds in which one value was sent on one blocked link more often than the limit allows, earliest first.
 * Identical messages that carry no value count too, with an undefined `value`. Answering a peer and announcing a
 * write aren't retries, but resending older values on every write is.
 */
export function findRetryBursts(run: Run, forwards: SentMessage[]) {
  const windowMs = 1000
  const writes = findWrites(run, workload)
  const written = new Set(writes.keys())
  const blocked = forwards.filter(({ event }) => run.partitionAt(event.at, event))
  // Listing every value of every message is slow, and unnecessary if the link as a whole is within the limit.
  const busyLinks = [...groupBy(blocked, ({ event }) => `${event.src}>${event.dest}`).values()].filter(
    (sends) => findBusiestWindow(sends, windowMs).length > retryLimit,
  )
  const attempts = new Map<string, { value: Value | undefined; sends: SentMessage[] }>()
  for (const sent of busyLinks.flat().sort((a, b) => a.event.id - b.event.id)) {
    const { src, dest, body } = sent.event
    const { answers, relays } = findPromptedSends(run)
    if (answers.has(sent)) continue
    const values = findPayloadValues(body, written)
    if (values.length === 0 && relays.has(sent)) continue
    for (const value of values.length > 0 ? values : [undefined]) {
      const key = `${src}>${dest} ${value === undefined ? getContentKey(body) : valueKey(value)}`
      const group = attempts.get(key) ?? { value, sends: [] }
      attempts.set(key, group)
      group.sends.push(sent)
    }
  }
  // A node may retry each of a client's repeats separately. A message with no visible value may encode any of them.
  const countBroadcasts = (value: Value | undefined, until = 0) => {
    const candidates = value === undefined ? [...writes.values()] : [writes.get(value) ?? []]
    return Math.max(
      1,
      ...candidates.map((repeats) => repeats.filter(({ invokedAt }) => invokedAt <= until).length),
    )
  }
  return [...attempts.values()]
    .map(({ value, sends }) => ({ value, messages: findBusiestWindow(sends, windowMs) }))
    .filter(({ messages }) => messages.length > retryLimit)
    .map((burst) => ({
      ...burst,
      limit: retryLimit * countBroadcasts(burst.value, burst.messages.at(-1)?.event.at),
    }))
    .filter(({ messages, limit }) => messages.length > limit)
    .sort((a, b) => (a.messages[0]?.event.at ?? 0) - (b.messages[0]?.event.at ?? 0))
}

/** The earliest half-open window with the most messages. */
export function findBusiestWindow<Message extends { event: { at: number } }>(
  messages: Message[],
  widthMs: number,
) {
  let best = { start: 0, end: 0 }
  let end = 0
  for (const [start, { event }] of messages.entries()) {
    while ((messages[end]?.event.at ?? Number.POSITIVE_INFINITY) < event.at + widthMs) end++
    if (end - start > best.end - best.start) best = { start, end }
  }
  return messages.slice(best.start, best.end)
}
