import { type Finding, fail, holds, type Run, step } from '#checks'
import { describeChange } from './accounting.ts'
import { findTransfers } from './seats.ts'

/** A "left" request must get a valid reply and have no side effects. */
export function checkBalanceReadable({ trace }: Run): Finding {
  const first = trace.events.find((event) => event.kind === 'unreadable')
  if (first === undefined) return holds
  return fail({
    reason: 'unreadable-state',
    message: `Couldn't read ${first.node}'s state: ${first.problem}.`,
    steps: [step.event(first, `The workbench sent "left" to ${first.node}.`)],
  })
}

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
