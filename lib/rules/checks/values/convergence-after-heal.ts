import { formatList, formatTime, formatValue } from '../../../common/format.ts'
import type { Value } from '../../../simulator/protocol/message.ts'
import type { EventOf } from '../../../simulator/trace/event.ts'
import type { SetWorkload } from '../../../simulator/trace/replica-spec.ts'
import type { Operation } from '../../../simulator/trace/trace-index.ts'
import { isAcknowledged } from '../../../simulator/trace/trace-index.ts'
import { type Finding, fail, holds } from '../finding.ts'
import type { Run } from '../run.ts'
import { explainLateValue } from './late-values.ts'
import { describeOtherValues, explainMissingValue } from './missing-values.ts'
import { checkNoLostValues, findUnremovedWrites } from './set-workload.ts'

type OverdueValue = {
  value: Value
  write: Operation
  deadline: number
  missing: string[]
  late: EventOf<'learn'>[]
}

/** When every node must have a value that was acknowledged at `ackedAt`. */
function getValueDeadline(run: Run, ackedAt: number, withinMs: number): number {
  return Math.max(run.healedAt ?? 0, ackedAt, run.plan.faultFreeAt ?? 0) + withinMs
}

/** Requires each acknowledged value on every live node within `withinMs` of the last heal or its ack, whichever is later. */
export function checkAckedValuesAfterHeal(run: Run, workload: SetWorkload, withinMs: number): Finding {
  const healedAt = run.healedAt ?? 0
  const overdue: OverdueValue[] = []
  for (const [value, operations] of findUnremovedWrites(run, workload)) {
    const write = operations.find(isAcknowledged)
    if (write?.reply === undefined) continue
    const learned = run.replicas.learned(value)
    const deadline = getValueDeadline(run, write.reply.at, withinMs)
    const live = run.liveNodes
    const missing = run.trace.plan.until < deadline ? [] : live.filter((node) => !learned.has(node))
    const late = live.flatMap((node) => learned.get(node) ?? []).filter(({ at }) => at > deadline)
    if (missing.length + late.length > 0) overdue.push({ value, write, deadline, missing, late })
  }
  const first = overdue.find(({ missing }) => missing.length > 0) ?? overdue[0]
  if (first === undefined) return holds
  const { value, write, deadline, missing, late } = first
  const isMissing = missing.length > 0
  const nodes = isMissing ? missing : late.map(({ node }) => node)
  const alike = isMissing ? overdue.filter((other) => other.missing.length > 0) : overdue
  const detail = isMissing
    ? `${formatList(missing)} ended the run without value ${formatValue(value)}.`
    : `${formatList(late.map(({ node }) => node))} got value ${formatValue(value)} too late.`
  const basis = describeDeadline(deadline, withinMs, write.reply?.at ?? 0, healedAt)
  return fail({
    reason: isMissing ? 'value-missing' : 'value-late',
    message: `${detail} Every node should have it by ${formatTime(deadline)}, ${basis}.${describeOtherValues(alike.length)}`,
    at: deadline,
    value,
    nodes,
    steps: isMissing
      ? explainMissingValue(run, value, missing, write, deadline)
      : explainLateValue(run, write, late, deadline),
  })
}

/** A generated plan may start the deadline later than both. */
function describeDeadline(deadline: number, withinMs: number, ackedAt: number, healedAt: number): string {
  const start = healedAt > ackedAt ? 'the last heal' : 'its ack'
  return `${deadline > Math.max(ackedAt, healedAt) + withinMs ? 'over ' : ''}${formatTime(withinMs)} after ${start}`
}

/** Also covers values that were stored but never acknowledged. They have no deadline, but must not be lost. */
export function checkConvergenceAfterHeal(run: Run, workload: SetWorkload, withinMs: number): Finding {
  const finding = checkAckedValuesAfterHeal(run, workload, withinMs)
  return finding.kind === 'fails' ? finding : checkNoLostValues(run, workload)
}
