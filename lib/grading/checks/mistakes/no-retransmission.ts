import { isForward, type SentMessage } from '../../../simulator/trace/trace-index.ts'
import { cite, type Evidence } from '../evidence.ts'
import { formatList, formatTime, formatValue } from '../format.ts'
import type { Run } from '../run.ts'

/** The run must continue this long after the last forward, or a retry might still have been due. */
const retryWindowMs = 1000

/**
 * Detects a value that didn't reach every node, in a run where no node ever resent a value.
 * With `requireDrop`, a message that carried the value to one of the missing nodes must have been dropped.
 */
export function* detectNoRetransmission(run: Run, { requireDrop = false } = {}): Iterable<Evidence> {
  const { index } = run
  const history = run.replicas
  const firstSends = new Map<
    string,
    { sent: SentMessage; node: string; key: string; at: number; to: string[]; lost: string[] }
  >()
  const lastAt = new Map<string, number>()
  const payloadTypes = new Set<string>()
  for (const sent of index.serverMessages) {
    if (!isForward(sent)) continue
    const { src, dest, at, body } = sent.event
    const keys = history.keysInMessage(body)
    if (keys.size > 0) payloadTypes.add(body.type)
    // An empty batch shows that there was nothing to resend, but other message types may still trigger a retry.
    if (keys.size > 0 || !payloadTypes.has(body.type)) lastAt.set(body.type, at)
    for (const key of keys) {
      const previous = firstSends.get(`${src} ${key}`)
      if (previous !== undefined && previous.at !== at) return
      const lost = sent.deliveries.length === 0 ? [dest] : []
      if (previous === undefined)
        firstSends.set(`${src} ${key}`, { sent, node: src, key, at, to: [dest], lost })
      else {
        previous.to.push(dest)
        previous.lost.push(...lost)
      }
    }
  }
  const endAt = run.endsAt
  if (endAt < Math.max(...lastAt.values()) + retryWindowMs) return
  for (const { sent, node, key, at, to, lost } of firstSends.values()) {
    const replicas = index.replicaState.get(key)
    const missing = [...index.liveNodes].filter((other) => replicas?.holders.has(other) === false)
    if (replicas === undefined || missing.length === 0) continue
    // A node that no longer has the value can't resend it.
    if (!replicas.holders.has(node)) continue
    if (requireDrop && !missing.some((other) => lost.includes(other))) continue
    yield cite(
      [sent],
      `${node} sent ${formatValue(replicas.value)} to ${formatList(to)} at ${formatTime(at)}, and no node ever resent a value. ${formatList(missing)} still didn't have it at the end.`,
    )
  }
}
