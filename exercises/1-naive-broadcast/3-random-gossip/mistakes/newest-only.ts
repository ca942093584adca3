import {
  findNodesMissingValue,
  formatOccurrences,
  formatTime,
  formatValue,
  getReplicaHistory,
  type Mistake,
} from '#checks'
import { isForward, valueKey } from '#trace'

export const newestOnly: Mistake = {
  slug: 'newest-only',
  title: 'Only the newest value is gossiped',
  cause:
    'Each round carries only the latest value. Older values are never resent, so a node that missed one never gets it.',
  fix: 'Send an array of all known values, or of all values that the neighbor may lack.',
  evidence(run) {
    const { index, trace } = run
    const history = getReplicaHistory(run)
    const newest = new Map<string, string>()
    const sends = new Map(index.serverMessages.filter(isForward).map((sent) => [sent.event.id, sent]))
    const missed = new Set(
      [...history.values.keys()].filter((key) => findNodesMissingValue(run, key).length > 0),
    )
    const repeated = new Map<string, RepeatedSends>()
    let sampleSize = 0
    for (const event of trace.events) {
      if (event.kind === 'learn') newest.set(event.node, valueKey(event.value))
      const sent = sends.get(event.id)
      if (sent === undefined) continue
      const { src, body } = sent.event
      const known = history.keysAt(src, event)
      const carried = [...history.keysInMessage(body)]
      const [sentKey] = carried
      if (sentKey === undefined || known.length < 2) continue
      // State is observed after the handler returns, so a send can precede the value's learn event.
      if (carried.length > 1 || (sentKey !== newest.get(src) && known.includes(sentKey))) return undefined
      sampleSize++
      const older = known.find((key) => key !== sentKey && missed.has(key))
      if (older === undefined) continue
      const entry = repeated.get(`${src} ${sentKey}`) ?? {
        node: src,
        newest: sentKey,
        older,
        from: event.at,
        count: 0,
        sendTimes: new Set<number>(),
      }
      repeated.set(`${src} ${sentKey}`, entry)
      entry.count++
      entry.sendTimes.add(event.at)
    }
    const [example] = [...repeated.values()]
      .filter(({ sendTimes }) => sendTimes.size >= minRepeats)
      .sort((a, b) => b.count - a.count)
    if (example === undefined || sampleSize < minForwards) return undefined
    const { node, from, count } = example
    const formatKey = (key: string) => formatValue(history.values.get(key))
    return `From ${formatTime(from)}, ${node} sent ${formatKey(example.newest)} ${formatOccurrences(count)} but never resent ${formatKey(example.older)}, which another node still lacks.`
  },
}

/** The minimum sample size, counting only forwards from nodes that had several values. */
const minForwards = 10

const minRepeats = 3

/** A node's repeated sends of its newest value while an older one was missing elsewhere. */
type RepeatedSends = {
  node: string
  newest: string
  older: string
  from: number
  count: number
  sendTimes: Set<number>
}
