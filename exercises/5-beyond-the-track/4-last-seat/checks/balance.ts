import { type Finding, fail, holds, type Run } from '#checks'
import { describeChange } from './accounting.ts'
import { findTransfers } from './seats.ts'

/** A negative balance means that a node sold or transferred seats that it doesn't own. */
export function checkNoNegativeBalance(run: Run): Finding {
  const transfer = findTransfers(run).find(({ seatsLeft }) => seatsLeft < 0)
  if (transfer === undefined) return holds
  const { node, seatsLeft } = transfer
  return fail({
    reason: 'negative-balance',
    message: `${node} had ${seatsLeft} seats left. The count must never be negative.`,
    actual: seatsLeft,
    steps: [describeChange(run, transfer)],
  })
}
