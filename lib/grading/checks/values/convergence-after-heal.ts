import type { Value } from '../../../simulator/protocol/message.ts'
import { containsValue, type Operation, type SentMessage } from '../../../simulator/trace/trace-index.ts'
import { type Finding, holds } from '../finding.ts'
import { formatList, formatNumber, formatOccurrences, formatTime, formatValue, pluralize } from '../format.ts'
import { activePartitionAt, findPartitions, lastHealTime } from '../network/partitions.ts'
import type { Run } from '../run.ts'
import { customEncodingNote, usesCustomEncoding } from './encoded-values.ts'
import { explainMissingValue } from './missing-values.ts'
import {
  checkNoLostValues,
  getUnremovedWrites,
  isAcknowledged,
  parseValueKey,
  type SetWorkload,
} from './set-workload.ts'

type Unknown = { value: Value; write: Operation; ackAt: number; missing: string[]; late: string[] }

/**
 * Every acknowledged value is known to every live node so long after the last partition healed, or after its
 * acknowledgement where that came later.
 */
export function checkAckedValuesAfterHeal(run: Run, workload: SetWorkload, withinMs: number): Finding {
  const healedAt = lastHealTime(findPartitions(run)) ?? 0
  const unknown: Unknown[] = []
  for (const [key, operations] of getUnremovedWrites(run, workload)) {
    const write = operations.find(isAcknowledged)
    if (write?.reply === undefined) continue
    const learned = run.index.replicaState.get(key)?.learned
    const deadline = Math.max(healedAt, write.reply.at, run.trace.plan.calmAt ?? 0) + withinMs
    const live = [...run.index.liveNodes]
    const missing = run.trace.plan.until < deadline ? [] : live.filter((node) => !learned?.has(node))
    const late = live.filter((node) => (learned?.get(node)?.at ?? 0) > deadline)
    if (missing.length + late.length > 0)
      unknown.push({ value: parseValueKey(key), write, ackAt: write.reply.at, missing, late })
  }
  const first = unknown.find(({ missing }) => missing.length > 0) ?? unknown[0]
  return first === undefined ? holds : failure(run, first, unknown.length - 1, withinMs)
}

/** A value that was shown though it was not acknowledged has no deadline, but it must not be lost either. */
export function checkConvergenceAfterHeal(run: Run, workload: SetWorkload, withinMs: number): Finding {
  const known = checkAckedValuesAfterHeal(run, workload, withinMs)
  return known.kind === 'fails' ? known : checkNoLostValues(run, workload)
}

function failure(
  run: Run,
  { value, write, ackAt, missing, late }: Unknown,
  others: number,
  withinMs: number,
): Finding {
  const cuts = findPartitions(run)
  const healedAt = lastHealTime(cuts)
  const deadline = Math.max(healedAt ?? 0, ackAt, run.trace.plan.calmAt ?? 0) + withinMs
  const cut = activePartitionAt(cuts, ackAt)
  const during = cut === undefined ? '' : `, while the partition "${cut.name}" stood`
  const heal = healedAt === undefined ? '' : ` The last partition healed at ${formatTime(healedAt)}.`
  const outcome =
    missing.length > 0
      ? `${formatList(missing)} never came to know it.`
      : `${formatList(late)} came to know it only later.`
  const likewise = others === 0 ? '' : ` (And ${pluralize(others, 'other value')} likewise.)`
  return {
    kind: 'fails',
    at: deadline,
    message: `${formatValue(value)} was acknowledged by ${write.node} at ${formatTime(ackAt)}${during}.${heal} By ${formatTime(deadline)} every node should know it; ${outcome}${likewise}`,
    chain:
      missing.length > 0
        ? explainMissingValue(run, value, missing, write)
        : explainLate(run, value, late, healedAt),
  }
}

/** How the first of those who learned it late learned it, and what had been tried before. */
function explainLate(run: Run, value: Value, late: string[], healedAt: number | undefined): string[] {
  const learned = run.index.replicaState.get(JSON.stringify(value))?.learned
  const arrivals = late.flatMap((node) => learned?.get(node) ?? []).sort((a, b) => a.at - b.at)
  const [first] = arrivals
  if (first === undefined) return []
  const { node, at } = first
  const trigger = run.trace.events[first.cause ?? -1]
  const from = trigger?.kind === 'deliver' ? `, in a message from ${trigger.src}` : ''
  const before = run.index.serverMessages.filter(
    ({ event, deliveries }) =>
      event.dest === node &&
      event.at < at &&
      containsValue(event.body, value) &&
      deliveries.every((delivery) => delivery.at > at),
  )
  return [
    usesCustomEncoding(run) ? customEncodingNote : tries(node, before, healedAt),
    `${node} learned it at ${formatTime(at)}${from}.`,
  ]
}

/** What was sent to a node before it learned a value and did not bring it. */
function tries(node: string, before: SentMessage[], healedAt: number | undefined): string {
  const last = before.at(-1)
  if (last === undefined) return `Before that nobody had sent it to ${node}.`
  const lastAt = formatTime(last.event.at)
  const told =
    before.length === 1
      ? `Before that it had been sent to ${node} once, in vain, at ${lastAt}`
      : `Before that it had been sent to ${node} ${formatOccurrences(before.length)} in vain, the last at ${lastAt}`
  if (healedAt === undefined) return `${told}.`
  const since = before.filter(({ event }) => event.at >= healedAt).length
  if (before.length === 1) return `${told}, ${since === 0 ? 'before' : 'after'} the heal.`
  return `${told}; ${since === 0 ? 'none of them after the heal' : `${formatNumber(since)} of them after the heal`}.`
}
