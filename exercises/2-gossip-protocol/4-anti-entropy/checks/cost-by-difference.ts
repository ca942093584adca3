import {
  type Finding,
  findPartitions,
  formatNumber,
  formatTime,
  holds,
  lastHealTime,
  pluralize,
  type Run,
} from '#checks'
import { envelopeBytes } from '#trace'

/** After the last value has arrived, what was on its way yet counts for so long. */
const trailMs = 500

/**
 * From the heal until all nodes hold the same, and a little longer, they send at most `share` of the bytes that one
 * message with all values has.
 */
export function costsByDifference(run: Run, share: number): Finding {
  const { index, trace } = run
  const healedAt = lastHealTime(findPartitions(run))
  if (healedAt === undefined) return holds
  const after = trace.events.filter((event) => event.kind === 'learn' && event.at >= healedAt)
  const equalAt = after.at(-1)?.at
  if (equalAt === undefined) return holds
  const [src = '', dest = src] = trace.plan.nodes
  const all = [...index.replicaState.values()].map(({ value }) => value)
  const full = envelopeBytes(src, dest, { type: 'sync', messages: all })
  const most = Math.floor(share * full)
  const sent = index.serverMessages.filter(
    ({ event }) => event.at >= healedAt && event.at < equalAt + trailMs,
  )
  const sizes = sent.map(({ event }) => envelopeBytes(event.src, event.dest, event.body))
  const total = sizes.reduce((sum, bytes) => sum + bytes, 0)
  if (total <= most) return holds
  const largest = sent[sizes.indexOf(Math.max(...sizes))]?.event
  const different = new Set(after.map((event) => (event.kind === 'learn' ? event.value : ''))).size
  return {
    kind: 'fails',
    at: healedAt,
    message: `At ${formatTime(healedAt)} the nodes differed by ${pluralize(different, 'value')} of ${formatNumber(all.length)}. Until ${formatTime(equalAt + trailMs)}, when that was over, they sent ${formatNumber(total)} bytes. One message with all values has ${formatNumber(full)}; ${formatNumber(share * 100)} % of that, ${formatNumber(most)}, should do.`,
    chain: [
      `The largest of ${pluralize(sent.length, 'message')}: ${largest?.src} → ${largest?.dest} "${largest?.body.type}" at ${formatTime(largest?.at ?? 0)}, ${formatNumber(Math.max(...sizes))} bytes.`,
    ],
  }
}
