import {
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
import { missingFrom } from '../checks/missing-from.ts'

export const stopsTelling: Mistake = {
  slug: 'stops-telling',
  title: 'Gossip tells a value for a while and then no more',
  cause:
    'A round leaves out what it has told before, or what is no longer young. Whoever missed it then, by a lost message, a partition or a crash on the way, never gets it.',
  fix: 'Leave nothing out for ever: tell all that is settled, or let the peer say what it lacks.',
  supersedes: ['gossips-along-tree'],
  /** A value was told by gossip of a node's own accord, somebody still lacks it, and nobody has told it for long. */
  evidence(run) {
    const until = runEndTime(run)
    const values = getWrittenValues(run, workload)
    const last = new Map<string, { value: Value; sent: SentMessage; times: number }>()
    for (const sent of run.index.serverMessages) {
      const { type } = sent.event.body
      if (type === treeMessageType || !isForward(sent)) continue
      for (const value of findValuesInBody(sent.event.body, values)) {
        // Values that are sent to whoever asks for them may be wanted by nobody.
        if (getSendTrigger(run, sent).kind !== 'timer') return undefined
        const key = valueKey(value)
        last.set(key, { value, sent, times: (last.get(key)?.times ?? 0) + 1 })
      }
    }
    for (const [key, { value, sent, times }] of last) {
      const missing = missingFrom(run, key)
      const { src, dest, at, body } = sent.event
      if (missing.length === 0 || at > until - silentMs) continue
      return `${formatValue(value)} was told by gossip ${formatOccurrences(times)}, the last time at ${formatTime(at)} by ${src} to ${dest}, in ${formatType(body.type)}. The run went on until ${formatTime(until)}, and ${formatList(missing)} never got it.`
    }
    return undefined
  },
}

/** So long nobody told a value before it may be said that nobody tells it any more. */
const silentMs = 5000
