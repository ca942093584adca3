import { formatList, formatOccurrences, formatTime, formatValue, type Mistake } from '#checks'
import { getTreeTraffic } from '../checks/ack-waits.ts'
import { usesAntiEntropy } from '../checks/value-messages.ts'

export const resendsForever: Mistake = {
  slug: 'resends-forever',
  title: 'The fallback repeats forever',
  cause:
    'The value stays pending after the fallback, so every timeout check finds it expired and sends it again.',
  fix: 'When a (value, neighbor) pair times out, remove it from the pending set. Then send the value directly, without waiting for acks.',
  supersedes: ['pending-keeps-timed-out', 'timed-out-adds-up', 'slow-counts-as-dead-twice'],
  evidence(run) {
    if (usesAntiEntropy(run)) return undefined
    const { direct } = getTreeTraffic(run)
    const sendTimes = new Map<string, number[]>()
    for (const { keys, values, sent } of direct) {
      for (const [index, key] of keys.entries()) {
        const { src, dest, at } = sent.event
        const sendKey = `${src} ${dest} ${key}`
        const times = [...(sendTimes.get(sendKey) ?? []), at]
        sendTimes.set(sendKey, times)
        if (times.length <= maxAttempts) continue
        return `${src} sent ${formatValue(values[index])} directly to ${dest} ${formatOccurrences(times.length)}, at ${formatList(times.map(formatTime), 6)}.`
      }
    }
    return undefined
  },
}

/** Up to this many sends could be a bounded retry. */
const maxAttempts = 4
