import {
  type Finding,
  fail,
  findPartitions,
  formatNumber,
  formatTime,
  formatType,
  holds,
  lastHealTime,
  pluralize,
  type Run,
  step,
} from '#checks'
import { envelopeBytes } from '#trace'
import { findBusiestWindow } from './busiest-window.ts'

const secondMs = 1000

/** From `afterMs` after the last heal, requires bytes per second to stay below `maxFraction` of the run's peak. */
export function checkTrafficAfterHeal(
  run: Run,
  { afterMs, maxFraction }: { afterMs: number; maxFraction: number },
): Finding {
  const healedAt = lastHealTime(findPartitions(run))
  if (healedAt === undefined) return holds
  const traffic = run.index.serverMessages.map(({ event }) => ({
    event,
    bytes: envelopeBytes(event.src, event.dest, event.body),
  }))
  const findPeak = (from: number) => {
    const later = traffic.filter(({ event }) => event.at >= from)
    return findBusiestWindow(later, secondMs, ({ bytes }) => bytes)
  }
  const peak = findPeak(0)
  const latePeak = findPeak(healedAt + afterMs)
  if (latePeak.total === 0 || latePeak.total < maxFraction * peak.total) return holds
  const { event, bytes } = latePeak.messages.reduce((max, next) => (next.bytes > max.bytes ? next : max))
  return fail({
    reason: 'traffic-after-heal',
    message: `Traffic should fall below ${formatNumber(maxFraction * 100)}% of its peak within ${formatTime(afterMs)} of healing, but it was still ${formatNumber(latePeak.total)} bytes/s (${formatNumber((100 * latePeak.total) / peak.total)}%).`,
    at: latePeak.from,
    expected: maxFraction * peak.total,
    actual: latePeak.total,
    steps: [
      step.note(peak.from, `Traffic peaked at ${formatNumber(peak.total)} bytes/s.`),
      step.note(healedAt, 'The last partition healed.'),
      step.event(
        event,
        `${event.src} sent ${event.dest} ${formatType(event.body.type)} of ${formatNumber(bytes)} bytes, the largest of ${pluralize(latePeak.messages.length, 'message')} in that second.`,
      ),
    ],
  })
}
