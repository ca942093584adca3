import {
  findPartitions,
  formatOccurrences,
  formatTime,
  formatValue,
  getSendTrigger,
  lastHealTime,
  type Mistake,
} from '#checks'
import { broadcastWorkload as workload } from '#scenarios'
import { isForward, type SentMessage } from '#trace'
import { groupValueSends } from '../checks/value-sends.ts'

export const givesUpRetrying: Mistake = {
  slug: 'gives-up-retrying',
  title: 'Retries end before the partition does',
  cause:
    'During a long partition, the node stops retrying unacknowledged values or retries them too rarely. Look for a retry limit, a deadline, a neighbor marked as dead, a queue that overflows or is cleared, or uncapped exponential backoff.',
  fix: 'Keep each value pending until the neighbor acks it, and retry at least once a second. To reduce traffic, back off to one retry per second, but never give up.',
  supersedes: ['fire-and-forget'],
  /** A partition dropped every attempt. After the heal, there was no retry, or only one after a long backoff. */
  evidence(run) {
    const healedAt = lastHealTime(findPartitions(run))
    if (healedAt === undefined || run.trace.end.kind !== 'finished') return undefined
    const groups = groupValueSends(run, workload)
    for (const { src, dest, value, messages } of groups) {
      const attempts = messages.filter(({ event }) => event.at < healedAt)
      const [first, last] = [attempts[0], attempts.at(-1)]
      if (first === undefined || last === undefined) continue
      if (last.event.at - first.event.at < minRetrySpanMs) continue
      // Only a send from a timer is a retry.
      if (!attempts.slice(1).some((sent) => getSendTrigger(run, sent).kind === 'timer')) continue
      if (!attempts.every((sent) => isForward(sent) && sent.drops.some(({ reason }) => reason === 'cut')))
        continue
      const later = groups
        .filter((other) => other.dest === dest && other.value === value)
        .flatMap((other) => other.messages.filter(({ event }) => event.at >= healedAt))
      const nextAt = Math.min(...later.map(({ event }) => event.at))
      const isStored = run.index.replicaState.get(JSON.stringify(value))?.holders.has(dest) === true
      const summary = `${src} sent ${formatValue(value)} to ${dest} ${formatOccurrences(attempts.length)} by ${formatTime(last.event.at)}, and every attempt was dropped. The last partition healed at ${formatTime(healedAt)},`
      if (later.length === 0 && !isStored) return `${summary} but no node retried.`
      if (nextAt - healedAt > maxRetryDelayMs && hasExponentialBackoff(attempts))
        return `${summary} but the growing backoff delayed the next retry until ${formatTime(nextAt)}.`
    }
    return undefined
  },
}

/** Sends closer together than this may be duplicates from two code paths rather than retries. */
const minRetrySpanMs = 200

/** A node that retries every second or two hasn't given up. */
const maxRetryDelayMs = 2500

function hasExponentialBackoff(attempts: readonly SentMessage[]): boolean {
  const delays = attempts.slice(1).map(({ event }, index) => event.at - (attempts[index]?.event.at ?? 0))
  return (
    delays.length >= 3 &&
    delays.every((delay, index) => index === 0 || delay > 1.3 * (delays[index - 1] ?? 0))
  )
}
