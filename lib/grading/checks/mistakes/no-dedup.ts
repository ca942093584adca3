import { formatOccurrences, formatTime, formatValue } from '../../../common/format.ts'
import { isClient } from '../../../simulator/protocol/message.ts'
import { containsValue, isForward, type SentMessage } from '../../../simulator/trace/trace-index.ts'
import { cite } from '../evidence.ts'
import type { Mistake } from './mistake.ts'

export const noDedup: Mistake = {
  slug: 'no-dedup',
  title: 'Missing deduplication',
  cause:
    'The node forwards a value that it already has, so each repeat spreads again, and can loop forever around a cycle.',
  fix: "Track seen values in a set. Add each new value before you send it or wait for anything. Don't forward duplicates.",
  exampleTask: '1.1',
  /**
   * Detects a node that forwards a value again each time a peer sends it. Repeated client requests don't count, because
   * a node may forward those and still deduplicate messages from its peers.
   */
  *evidence(run) {
    for (const value of run.replicas.stored) {
      const sendsByLink = new Map<string, SentMessage[]>()
      const counted = new Set<string>()
      for (const sent of run.index.serverMessages) {
        const { src, dest, body, cause } = sent.event
        if (!isForward(sent) || !containsValue(body, value)) continue
        const trigger = run.trace.events[cause ?? -1]
        if (trigger?.kind !== 'deliver' || isClient(trigger.src)) continue
        if (!containsValue(run.index.sent[trigger.message]?.event.body, value)) continue
        const description = `${src} sent ${formatValue(value)} to ${dest}`
        // Several sends for one delivery indicate a different mistake.
        if (counted.has(`${description} ${cause}`)) continue
        counted.add(`${description} ${cause}`)
        const sends = sendsByLink.get(description) ?? []
        sends.push(sent)
        sendsByLink.set(description, sends)
      }
      const [busiest] = [...sendsByLink].sort(([, a], [, b]) => b.length - a.length)
      if (busiest === undefined || busiest[1].length < 3) continue
      const [description, sends] = busiest
      const times = sends.map(({ event }) => event.at)
      yield cite(
        [sends[0], sends[1], sends[2]],
        `${description} ${formatOccurrences(times.length)} between ${formatTime(times[0] ?? 0)} and ${formatTime(times.at(-1) ?? 0)}, each time in response to receiving it.`,
      )
    }
  },
}
