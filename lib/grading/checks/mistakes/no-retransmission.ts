import { isForward } from '../../../simulator/trace/trace-index.ts'
import { formatList, formatTime, formatValue } from '../format.ts'
import { type Run, runEndTime } from '../run.ts'
import { getReplicaHistory } from '../values/replica-history.ts'

/**
 * After its last forward a run must have gone on for so long, or there may have been no time for another. Rounds without
 * news, of a type that carries values at other times, show that nobody had a value to repeat; a question may still lead
 * to one.
 */
const patienceMs = 1000

/**
 * No node ever sent a value a second time, at whatever later moment, and a value did not reach everybody. Where all
 * others are told at once it is `inVain` that somebody was told who lacks it: whom nobody tells lacks it for another reason.
 */
export function detectNoRetransmission(run: Run, { inVain = false } = {}): string | undefined {
  const { index } = run
  const knowing = getReplicaHistory(run)
  const told = new Map<string, { node: string; key: string; at: number; to: string[]; lost: string[] }>()
  const lastAt = new Map<string, number>()
  const telling = new Set<string>()
  for (const sent of index.serverMessages) {
    if (!isForward(sent)) continue
    const { src, dest, at, body } = sent.event
    const keys = knowing.keysInMessage(body)
    if (keys.size > 0) telling.add(body.type)
    if (keys.size > 0 || !telling.has(body.type)) lastAt.set(body.type, at)
    for (const key of keys) {
      const before = told.get(`${src} ${key}`)
      if (before !== undefined && before.at !== at) return undefined
      const lost = sent.deliveries.length === 0 ? [dest] : []
      if (before === undefined) told.set(`${src} ${key}`, { node: src, key, at, to: [dest], lost })
      else {
        before.to.push(dest)
        before.lost.push(...lost)
      }
    }
  }
  const horizon = runEndTime(run)
  if (horizon < Math.max(...lastAt.values()) + patienceMs) return undefined
  for (const { node, key, at, to, lost } of told.values()) {
    const known = index.replicaState.get(key)
    const without = [...index.liveNodes].filter((other) => known?.holders.has(other) === false)
    if (known === undefined || without.length === 0) continue
    // A node that has dropped the value has nothing to repeat.
    if (!known.holders.has(node)) continue
    if (inVain && !without.some((other) => lost.includes(other))) continue
    return `${node} sent ${formatValue(known.value)} to ${formatList(to)} at ${formatTime(at)} and never again; nor did any node repeat any value. At the end ${formatList(without)} ${without.length === 1 ? 'is' : 'are'} without it.`
  }
  return undefined
}
