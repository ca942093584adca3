import { formatList, formatOccurrences, formatTime, formatValue, type Mistake } from '#checks'
import { broadcastWorkload as workload } from '#scenarios'
import { treeTalkOf } from '../checks/ack-waits.ts'
import { repeatsLists } from '../checks/deliveries.ts'

export const resendsForever: Mistake = {
  slug: 'resends-forever',
  title: 'The fallback is repeated without end',
  cause:
    'After the fallback the value goes on waiting for the same neighbour, so every look at the clock finds it too old once more and sends everything again.',
  fix: 'Take a value and neighbour out of what waits when their time is over, before you send directly. What is sent directly waits for nothing.',
  supersedes: ['pending-keeps-timed-out', 'timed-out-adds-up', 'slow-counts-as-dead-twice'],
  /** A node sent the same value directly to the same node again and again, until the run ended. */
  evidence(run) {
    if (repeatsLists(run, workload)) return undefined
    const { direct } = treeTalkOf(run, workload)
    const ways = new Map<string, number[]>()
    for (const { keys, values, sent } of direct) {
      for (const [index, key] of keys.entries()) {
        const { src, dest, at } = sent.event
        const way = `${src} ${dest} ${key}`
        const times = [...(ways.get(way) ?? []), at]
        ways.set(way, times)
        if (times.length <= fewTimes) continue
        return `${src} sent ${formatValue(values[index])} directly to ${dest} ${formatOccurrences(times.length)} by ${formatTime(at)}: at ${formatList(
          times.map((one) => formatTime(one)),
          6,
        )}.`
      }
    }
    return undefined
  },
}

/** So often a message may be repeated without being called endless. */
const fewTimes = 4
