import {
  cite,
  findPartitionOnLink,
  findPartitions,
  formatOccurrences,
  formatTime,
  formatValue,
  getSendTrigger,
  type Mistake,
  type Run,
} from '#checks'
import { broadcastWorkload as workload } from '#scenarios'
import { isForward } from '#trace'
import { groupValueSends } from '../checks/value-sends.ts'

export const givesUpRetrying: Mistake = {
  slug: 'gives-up-retrying',
  title: 'Retries end before the partition does',
  cause:
    'During a long partition, the node stops retrying unacknowledged values or retries them too rarely. Look for a retry limit, a deadline, a neighbor marked as dead, or uncapped exponential backoff.',
  fix: 'Keep each value pending until the neighbor acks it, and retry at least once a second. To reduce traffic, back off to one retry per second, but never give up.',
  /** A partition dropped every attempt. The node then stopped retrying, or its backoff delayed the next retry. */
  *evidence(run) {
    if (run.trace.end.kind !== 'finished') return
    const partitions = findPartitions(run)
    for (const { src, dest, value, messages } of groupValueSends(run, workload)) {
      const attempts = messages.filter((sent) => isForward(sent) && sent.deliveries.length === 0)
      const [first, last] = [attempts[0], attempts.at(-1)]
      if (first === undefined || last === undefined || last.event.at - first.event.at < minRetrySpanMs)
        continue
      const healedAt =
        findPartitionOnLink(partitions, src, dest, last.event.at)?.to ?? Number.POSITIVE_INFINITY
      if (healedAt > run.trace.end.at || getSendTrigger(run, last).kind !== 'timer') continue
      const nextAt = messages.find(({ deliveries }) => deliveries.length > 0)?.event.at
      const delays = attempts.slice(1).map(({ event }, index) => event.at - (attempts[index]?.event.at ?? 0))
      const dueAt = last.event.at + 1.5 * Math.max(...delays)
      const summary = `${src} sent ${formatValue(value)} to ${dest} ${formatOccurrences(attempts.length)} by ${formatTime(last.event.at)}, and every attempt was dropped. The partition healed at ${formatTime(healedAt)},`
      if (nextAt === undefined) {
        const hasStopped = dueAt < healedAt && !receivesInput(run, src, last.event.at, dueAt)
        if (hasStopped || isGrowing(delays))
          yield cite([first, last], `${summary} but ${src} never sent it again.`)
      } else if (nextAt - healedAt > maxRetryDelayMs && isGrowing(delays))
        yield cite(
          [first, last],
          `${summary} but the delays kept growing, and the next retry was at ${formatTime(nextAt)}.`,
        )
    }
  },
}

/** Sends closer together than this may be duplicates from two code paths rather than retries. */
const minRetrySpanMs = 200

/** A node that retries every second or two hasn't given up. */
const maxRetryDelayMs = 2500

/** If a message arrived before the next retry was due, a misread ack or an overwritten value could be the bug instead. */
function receivesInput({ index }: Run, node: string, from: number, to: number): boolean {
  return index.sent.some(
    ({ event: { dest, body }, deliveries }) =>
      dest === node && body.type !== workload.readType && deliveries.some(({ at }) => at >= from && at <= to),
  )
}

function isGrowing(delays: number[]): boolean {
  return (
    delays.length >= 3 &&
    delays.every((delay, index) => index === 0 || delay > 1.3 * (delays[index - 1] ?? 0))
  )
}
