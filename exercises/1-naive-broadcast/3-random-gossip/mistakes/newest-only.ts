import {
  cite,
  findNodesMissingValue,
  formatOccurrences,
  formatTime,
  formatValue,
  getReplicaHistory,
  type Mistake,
} from '#checks'
import { isForward, type SentMessage, valueKey } from '#trace'

export const newestOnly: Mistake = {
  slug: 'newest-only',
  title: 'Only the newest value is gossiped',
  cause:
    'Each round carries only the latest value. Older values are never resent, so a node that missed one never gets it.',
  fix: 'Send an array of all known values, or of all values that the neighbor may lack.',
  *evidence(run) {
    const { index, trace } = run
    const history = getReplicaHistory(run)
    const newest = new Map<string, string>()
    const sends = new Map(index.serverMessages.filter(isForward).map((sent) => [sent.event.id, sent]))
    const missed = new Set(
      [...history.values.keys()].filter((key) => findNodesMissingValue(run, key).length > 0),
    )
    /** Keyed by the sender and the value that it sent. */
    const repeated = new Map<string, { key: string; older: string[]; sends: SentMessage[] }>()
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
      if (carried.length > 1 || (sentKey !== newest.get(src) && known.includes(sentKey))) return
      sampleSize++
      const older = known.filter((key) => key !== sentKey && missed.has(key))
      const entry = repeated.get(`${src} ${sentKey}`) ?? { key: sentKey, older, sends: [] }
      repeated.set(`${src} ${sentKey}`, entry)
      entry.sends.push(sent)
    }
    if (sampleSize < minForwards) return
    const formatKey = (key: string) => formatValue(history.values.get(key))
    for (const { key, older, sends } of repeated.values()) {
      const first = sends[0]?.event
      if (first === undefined || new Set(sends.map(({ event }) => event.at)).size < minRepeats) continue
      for (const olderKey of older)
        yield cite(
          [index.replicaState.get(olderKey)?.learned.get(first.src), first],
          `From ${formatTime(first.at)}, ${first.src} sent its newest value, ${formatKey(key)}, ${formatOccurrences(sends.length)}. It left out ${formatKey(olderKey)}, which another node never got.`,
        )
    }
  },
}

/** The minimum sample size, counting only forwards from nodes that had several values. */
const minForwards = 10

const minRepeats = 3
