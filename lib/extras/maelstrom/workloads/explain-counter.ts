import { groupBy } from '../../../common/collections.ts'
import { formatList, formatValue, pluralize } from '../../../common/format.ts'
import { fail, type Violation } from '../../../rules/checks/finding.ts'
import { step } from '../../../rules/checks/steps.ts'
import { sumDeltas } from '../../../rules/checks/store/counter.ts'
import type { Operation } from '../../../simulator/trace/trace-index.ts'
import { getSumRange } from './counter-checker.ts'
import { explainLostUpdate } from './lost-update.ts'
import { isOk } from './outcome.ts'
import { explainStaleCount } from './stale-read.ts'
import type { StoreAccess } from './store-accesses.ts'
import { findStoredCount, type StoredCount } from './stored-count.ts'
import type { WorkloadResult } from './workload-result.ts'

/** Leads with what was acknowledged, stored and read. A cause follows only if it accounts for the error. */
export function explainWrongCount(
  operations: Operation[],
  finalReads: Operation[],
  accesses: StoreAccess[],
  workload: WorkloadResult,
): Violation | undefined {
  const isAcceptable = (total: number) =>
    (workload.acceptable as [number, number][]).some(([min, max]) => min <= total && total <= max)
  const wrongReads = finalReads.filter((read) => (workload.errors as number[]).includes(getValue(read)))
  const [wrongRead] = wrongReads
  if (wrongRead === undefined) return undefined
  const adds = operations.filter(({ request }) => request.type === 'add')
  const acknowledged = sumDeltas(adds.filter(isOk))
  const unacknowledged = adds.filter((add) => !isOk(add))
  const stored = findStoredCount(accesses, finalReads, acknowledged)
  const cause =
    explainOvercount(operations, wrongReads) ??
    (stored &&
      (explainStaleCount(accesses, wrongReads, stored, isAcceptable) ??
        explainLostUpdate(stored, isAcceptable)))
  const sentences = [
    `The acknowledged adds total ${acknowledged}.`,
    unacknowledged.length > 0 &&
      `${pluralize(unacknowledged.length, 'other add')}, totaling ${sumDeltas(unacknowledged)}, got no ack and may or may not count.`,
    stored && describeStored(stored, acknowledged),
    describeReads(finalReads, acknowledged),
    cause?.message,
  ]
  return fail({
    reason: cause?.reason ?? 'wrong-total',
    message: sentences.filter(Boolean).join(' '),
    expected: acknowledged,
    actual: { stored: stored?.total ?? null, read: finalReads.map(getValue) },
    steps: cause?.steps ?? [step.requested(wrongRead), step.replied(wrongRead)],
  })
}

const getValue = ({ reply }: Operation) => reply?.body.value as number

function compare(value: number, acknowledged: number): string {
  const gap = value - acknowledged
  return gap === 0 ? `${value}` : `${value} (${Math.abs(gap)} ${gap < 0 ? 'less' : 'more'})`
}

function describeStored({ service, keys, total }: StoredCount, acknowledged: number): string {
  const names = formatList(keys.map(formatValue).sort())
  return `${service} held ${compare(total, acknowledged)} ${keys.length === 1 ? 'in' : 'across'} ${names}.`
}

function describeReads(reads: Operation[], acknowledged: number): string {
  const groups = [...groupBy(reads, getValue)].sort(([a], [b]) => a - b)
  const values = groups.map(([value]) => compare(value, acknowledged))
  if (groups.length === 1) return `${reads.length === 1 ? 'The' : 'Every'} final read returned ${values[0]}.`
  if (groups.length > 3) return `The final reads returned between ${values[0]} and ${values.at(-1)}.`
  const parts = groups.map(
    ([, same], index) =>
      `${values[index]} on ${formatList([...new Set(same.map(({ node }) => node))].sort())}`,
  )
  return `The final reads returned ${parts.slice(0, -1).join(', ')}, and ${parts.at(-1)}.`
}

/** Explains a final read that neither a stale read nor a lost add could produce. */
function explainOvercount(operations: Operation[], wrongReads: Operation[]): Violation | undefined {
  const { min, max } = getSumRange(operations)
  const read = wrongReads.find((other) => getValue(other) < min || getValue(other) > max)
  if (read === undefined) return undefined
  return fail({
    reason: 'overcount',
    message: `No subset of the adds totals ${getValue(read)}. Check whether a retry or a second node applies the same add again.`,
    steps: [step.requested(read), step.replied(read)],
  })
}
