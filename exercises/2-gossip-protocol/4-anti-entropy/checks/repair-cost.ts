import {
  type Finding,
  fail,
  findPartitions,
  formatNumber,
  formatTime,
  holds,
  lastHealTime,
  pluralize,
  type Run,
  step,
} from '#checks'
import { envelopeBytes } from '#trace'
import { countBytes, describeLargestMessage } from './idle-traffic.ts'

/** Traffic still counts for this long after convergence, while exchanges finish. */
const drainMs = 500

/** From the heal until convergence, total traffic must not exceed `maxFraction` times the size of one full-state message. */
export function checkRepairCost(run: Run, maxFraction: number): Finding {
  const { index, trace } = run
  const healedAt = lastHealTime(findPartitions(run))
  if (healedAt === undefined) return holds
  const repairs = trace.events.filter((event) => event.kind === 'learn' && event.at >= healedAt)
  const convergedAt = repairs.at(-1)?.at
  if (convergedAt === undefined) return holds
  const [src = '', dest = src] = trace.plan.nodes
  const values = [...index.replicaState.values()].map(({ value }) => value)
  const fullStateBytes = envelopeBytes(src, dest, { type: 'sync', messages: values })
  const maxBytes = Math.floor(maxFraction * fullStateBytes)
  const sent = index.serverMessages.filter(
    ({ event }) => event.at >= healedAt && event.at < convergedAt + drainMs,
  )
  const total = countBytes(sent)
  if (total <= maxBytes) return holds
  const repairedCount = new Set(repairs.map((event) => (event.kind === 'learn' ? event.value : ''))).size
  return fail({
    reason: 'repair-too-expensive',
    message: `Repairing ${repairedCount} of ${pluralize(values.length, 'value')} took ${formatNumber(total)} bytes. The limit is ${formatNumber(maxBytes)}: ${formatNumber(maxFraction * 100)}% of one ${formatNumber(fullStateBytes)}-byte message with all values.`,
    at: healedAt,
    expected: maxBytes,
    actual: total,
    steps: [
      step.note(healedAt, `The partition healed. Traffic counts until ${formatTime(convergedAt + drainMs)}.`),
      describeLargestMessage(sent),
    ],
  })
}
