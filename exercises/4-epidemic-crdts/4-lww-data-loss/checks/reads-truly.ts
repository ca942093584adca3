import {
  type Finding,
  findVersionedWrites,
  formatKeyValue,
  formatList,
  formatTime,
  getReplicaHistory,
  holds,
  type Run,
} from '#checks'
import { readingsOf, readingText } from './version-reads.ts'

/** Reading is answered at once, changes nothing, and shows a client what the observer sees. */
export function versionsReadTruly(run: Run): Finding {
  const unreadable = run.trace.events.find((event) => event.kind === 'unreadable')
  if (unreadable !== undefined) {
    const { at, node, problem } = unreadable
    return { kind: 'fails', at, message: `At ${formatTime(at)} on ${node}: ${problem}.` }
  }
  const knowing = getReplicaHistory(run)
  const keys = new Map(findVersionedWrites(run).map(({ label, key }) => [label, key]))
  const { observe } = run.trace.plan
  const watched = new Set(observe !== undefined && 'keys' in observe ? observe.keys : [])
  for (const reading of readingsOf(run)) {
    const { operation, arrival, key, node, shown } = reading
    // Judged only when the answer came at once, so that nothing happened in between.
    if (!watched.has(key) || shown === undefined || operation.reply?.at !== arrival.at) continue
    const seen = knowing.keysAt(node, arrival).flatMap((known): string[] => {
      const text = JSON.parse(known) as string
      return keys.get(text) === key ? [text] : []
    })
    const told = new Set(shown.map(({ value }) => formatKeyValue(key, value)))
    if (seen.length === told.size && seen.every((text) => told.has(text))) continue
    return {
      kind: 'fails',
      at: arrival.at,
      message: `${readingText(reading)}, though asked by the harness at the same moment it showed ${formatList(seen)}.`,
    }
  }
  return holds
}
