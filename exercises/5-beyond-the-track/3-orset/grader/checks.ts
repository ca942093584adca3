import { fail, format, type Run, step } from '#checks'
import { convergeWithinMs, type ReplySchemas } from '#scenarios'
import type { RemovableSetSpec, SetWorkload } from '#sets'
import type { Contract } from '#trace'
import { baseWorkload, findLargestMessage } from '../../../shared/sets.ts'

export const contract: Contract = { add: { element: 'value' }, remove: { element: 'value' }, read: {} }

export const replySchemas: ReplySchemas = {
  add: { type: 'add_ok', fields: {} },
  // `rejectsRemovesOfAbsentElements` decides whether the error is justified.
  remove: { type: 'remove_ok', fields: {}, errors: [20] },
  read: { type: 'read_ok', fields: { elements: 'values' } },
}

export const workload: SetWorkload = { ...baseWorkload, removeType: 'remove' }

export const orSet: RemovableSetSpec = {
  kind: 'removable-set',
  workload,
  removeCancels: 'observed',
  convergeWithinMs,
}

export const earlyUntil = 8000
export const lateFrom = 20_000

/** Limits the size of late messages relative to early ones. The slack allows counters to gain a digit. */
const maxGrowth = 1.5

export function measureMessageGrowth(run: Run) {
  const early = findLargestMessage(run, 0, earlyUntil)
  const late = findLargestMessage(run, lateFrom)
  return { early, late, isBounded: late.bytes <= maxGrowth * early.bytes }
}

/** Message size must depend on the number of elements, not on the number of past removals. */
export function* limitsMessageGrowth(run: Run) {
  const { early, late, isBounded } = measureMessageGrowth(run)
  if (isBounded) return
  yield fail({
    reason: 'messages-grow',
    message:
      `The largest message grew from ${format.number(early.bytes)} bytes before ${format.time(earlyUntil)} ` +
      `to ${format.number(late.bytes)} after ${format.time(lateFrom)}, for the same five elements. ` +
      `The limit is ${maxGrowth} times the original size.`,
    expected: maxGrowth * early.bytes,
    actual: late.bytes,
    steps: [early.sent && step.sent(early.sent), late.sent && step.sent(late.sent)],
  })
}
