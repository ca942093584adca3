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
import { carriersOf } from '../checks/carriers.ts'

export const givesUpRetrying: Mistake = {
  slug: 'gives-up-retrying',
  title: 'Retries end before the partition does',
  cause:
    'Something ends the tries, or puts off the next one for too long, before the neighbour has confirmed the value: a number of tries, a time limit, a neighbour taken for dead, a list that is full or is emptied, pauses that double. The partition lasted longer.',
  fix: 'Keep a value outstanding until that neighbour has confirmed it, however long it takes, and go on trying at least once a second. To spare the network make the pauses longer, up to that second, not the tries fewer.',
  supersedes: ['fire-and-forget'],
  /**
   * A value was sent to a node several times, each time into a partition, and when that had healed nobody tried again, or
   * only after a pause that had grown from try to try. Answers are no tries: a node that answers whoever asks has nothing
   * to give up.
   */
  evidence(run) {
    const healedAt = lastHealTime(findPartitions(run))
    if (healedAt === undefined || run.trace.end.kind !== 'finished') return undefined
    const carriers = carriersOf(run, workload)
    for (const { src, dest, value, messages } of carriers) {
      const tries = messages.filter(({ event }) => event.at < healedAt)
      const [first, last] = [tries[0], tries.at(-1)]
      if (first === undefined || last === undefined) continue
      if (last.event.at - first.event.at < triesApartMs) continue
      // What a client's or another node's message brings on again is no retry.
      if (!tries.slice(1).some((sent) => getSendTrigger(run, sent).kind === 'timer')) continue
      if (!tries.every((sent) => isForward(sent) && sent.drops.some(({ reason }) => reason === 'cut')))
        continue
      const later = carriers
        .filter((other) => other.dest === dest && other.value === value)
        .flatMap((other) => other.messages.filter(({ event }) => event.at >= healedAt))
      const nextAt = Math.min(...later.map(({ event }) => event.at))
      const isKnown = run.index.replicaState.get(JSON.stringify(value))?.holders.has(dest) === true
      const tried = `${src} sent ${formatValue(value)} to ${dest} ${formatOccurrences(tries.length)}, the last at ${formatTime(last.event.at)}, and each was dropped. The last partition healed at ${formatTime(healedAt)};`
      if (later.length === 0 && !isKnown) return `${tried} after that nobody sent it to ${dest} again.`
      if (nextAt - healedAt > longestPauseMs && pausesGrow(tries))
        return `${tried} the next try came only at ${formatTime(nextAt)}. Each pause was longer than the one before.`
    }
    return undefined
  },
}

/** Sends closer together than this may be one telling by two ways. */
const triesApartMs = 200

/** Who goes on trying every second or two has not given up. */
const longestPauseMs = 2500

/** Whether of at least three pauses each was much longer than the one before. */
function pausesGrow(tries: readonly SentMessage[]): boolean {
  const pauses = tries.slice(1).map(({ event }, index) => event.at - (tries[index]?.event.at ?? 0))
  return (
    pauses.length >= 3 &&
    pauses.every((pause, index) => index === 0 || pause > 1.3 * (pauses[index - 1] ?? 0))
  )
}
