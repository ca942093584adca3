import {
  findNodesMissingValue,
  findValuesInBody,
  formatList,
  formatOccurrences,
  formatTime,
  formatType,
  formatValue,
  getSendTrigger,
  getWrittenValues,
  type Mistake,
  runEndTime,
  treeMessageType,
} from '#checks'
import { broadcastWorkload as workload } from '#scenarios'
import { isForward, type SentMessage, type Value, valueKey } from '#trace'

export const oldValuesNotGossiped: Mistake = {
  slug: 'stops-telling',
  title: 'Old values are no longer gossiped',
  cause:
    'The node stops gossiping a value once it is old or has been sent. If a fault made a peer miss that value, the peer never receives it.',
  fix: 'Keep gossiping values no matter how old they are. Alternatively, let each peer request the values that it is missing.',
  supersedes: ['gossips-along-tree'],
  evidence(run) {
    const until = runEndTime(run)
    const values = getWrittenValues(run, workload)
    const lastGossip = new Map<string, { value: Value; sent: SentMessage; times: number }>()
    for (const sent of run.index.serverMessages) {
      const { type } = sent.event.body
      if (type === treeMessageType || !isForward(sent)) continue
      for (const value of findValuesInBody(sent.event.body, values)) {
        // In a pull protocol, a value may go unsent simply because no node requested it.
        if (getSendTrigger(run, sent).kind !== 'timer') return undefined
        const key = valueKey(value)
        lastGossip.set(key, { value, sent, times: (lastGossip.get(key)?.times ?? 0) + 1 })
      }
    }
    for (const [key, { value, sent, times }] of lastGossip) {
      const missing = findNodesMissingValue(run, key)
      const { src, dest, at, body } = sent.event
      if (missing.length === 0 || at > until - abandonedAfterMs) continue
      return `${formatValue(value)} was gossiped ${formatOccurrences(times)}, last from ${src} to ${dest} at ${formatTime(at)}, in ${formatType(body.type)}. The run continued until ${formatTime(until)}, and ${formatList(missing)} never received it.`
    }
    return undefined
  },
}

/** A value that hasn't been gossiped for this long is considered abandoned. */
const abandonedAfterMs = 5000
