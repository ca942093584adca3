import {
  formatOccurrences,
  formatTime,
  formatValue,
  getReplicaHistory,
  type Mistake,
  type Run,
} from '#checks'
import { isForward, valueKey } from '#trace'

export const newestOnly: Mistake = {
  slug: 'newest-only',
  title: 'Only the newest value is told',
  cause:
    'A round carries just the value that was learned last. As soon as the next one comes, nobody repeats the one before, and who missed it has missed it.',
  fix: 'Send all the values that you know, as a list, or all that this neighbour may lack.',
  /** Nodes that knew several values sent only the one they had learned last, over and over, in the whole run. */
  evidence(run) {
    const { index, trace } = run
    const knowing = getReplicaHistory(run)
    const newest = new Map<string, string>()
    const sends = new Map(index.serverMessages.filter(isForward).map((sent) => [sent.event.id, sent]))
    const missed = new Set([...knowing.values.keys()].filter((key) => isMissed(run, key)))
    const repeated = new Map<string, Repeated>()
    let judged = 0
    for (const event of trace.events) {
      if (event.kind === 'learn') newest.set(event.node, valueKey(event.value))
      const sent = sends.get(event.id)
      if (sent === undefined) continue
      const { src, body } = sent.event
      const known = knowing.keysAt(src, event)
      const carried = [...knowing.keysInMessage(body)]
      const [only] = carried
      if (only === undefined || known.length < 2) continue
      // What a node learns in a step it may send in the same step, before the observer looks.
      if (carried.length > 1 || (only !== newest.get(src) && known.includes(only))) return undefined
      judged++
      const older = known.find((key) => key !== only && missed.has(key))
      if (older === undefined) continue
      const entry = repeated.get(`${src} ${only}`) ?? {
        node: src,
        newest: only,
        older,
        from: event.at,
        times: 0,
        instants: new Set<number>(),
      }
      repeated.set(`${src} ${only}`, entry)
      entry.times++
      entry.instants.add(event.at)
    }
    const [clearest] = [...repeated.values()]
      .filter(({ instants }) => instants.size >= leastRepeats)
      .sort((a, b) => b.times - a.times)
    if (clearest === undefined || judged < leastForwards) return undefined
    const { node, from, times } = clearest
    const value = (key: string) => formatValue(knowing.values.get(key))
    return `From ${formatTime(from)} on ${node} knew ${value(clearest.older)} and ${value(clearest.newest)}. It sent ${value(clearest.newest)} ${formatOccurrences(times)} and ${value(clearest.older)} not once more, though a node still lacks that one.`
  },
}

/** With fewer forwards than this from nodes that knew several values, nothing is concluded. */
const leastForwards = 10

/** A value told at fewer moments than this was not repeated, but only told. */
const leastRepeats = 3

/** What a node sent while it knew an older value too, one that does not reach everybody. */
type Repeated = {
  node: string
  newest: string
  older: string
  from: number
  times: number
  instants: Set<number>
}

function isMissed({ index }: Run, key: string): boolean {
  const holders = index.replicaState.get(key)?.holders
  return holders !== undefined && [...index.liveNodes].some((node) => !holders.has(node))
}
