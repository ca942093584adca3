import { isClient } from '../../../simulator/protocol/message.ts'
import { containsValue, isForward } from '../../../simulator/trace/trace-index.ts'
import { formatOccurrences, formatTime, formatValue } from '../format.ts'
import type { Run } from '../run.ts'
import { getWritesByValue, parseValueKey, type SetWorkload } from '../values/set-workload.ts'

/**
 * A node sent the same value to the same neighbour again and again, each time because another node had sent it once
 * more. What clients say again proves nothing: who passes that on each time may still know what neighbours repeat.
 */
export function detectMissingDeduplication(run: Run, workload: SetWorkload): string | undefined {
  for (const key of getWritesByValue(run, workload).keys()) {
    const value = parseValueKey(key)
    const byLink = new Map<string, number[]>()
    const counted = new Set<string>()
    for (const sent of run.index.serverMessages) {
      const { src, dest, body, at, cause } = sent.event
      if (!isForward(sent) || !containsValue(body, value)) continue
      const trigger = run.trace.events[cause ?? -1]
      if (trigger?.kind !== 'deliver' || isClient(trigger.src)) continue
      if (!containsValue(run.index.sent[trigger.message]?.event.body, value)) continue
      const link = `${src} sent ${formatValue(value)} to ${dest}`
      // Several sends for one receipt are another mistake.
      if (counted.has(`${link} ${cause}`)) continue
      counted.add(`${link} ${cause}`)
      byLink.set(link, [...(byLink.get(link) ?? []), at])
    }
    const [most] = [...byLink].sort(([, a], [, b]) => b.length - a.length)
    if (most === undefined || most[1].length < 3) continue
    const [link, times] = most
    return `${link} ${formatOccurrences(times.length)}, first at ${formatTime(times[0] ?? 0)} and last at ${formatTime(times.at(-1) ?? 0)}, each time because it had received it.`
  }
  return undefined
}
