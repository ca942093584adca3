import { findCauseStep } from '../../rules/checks/steps.ts'
import { isClient } from '../../simulator/protocol/message.ts'
import type { LocatedFailure } from '../propagation/failure.ts'
import { type PropagatedValue, presenceAt } from '../propagation/propagation.ts'

// What a failed check says about single replicas. The models mark those even before their own deadlines.

/** The value that the check found missing, and the node that should have had it. */
export function findMissingValue(
  failure: LocatedFailure | undefined,
): { node: string; value: PropagatedValue } | undefined {
  if (failure?.value?.written === undefined) return undefined
  const { check, value, at } = failure
  const { steps = [] } = check
  const receiver = findCauseStep(steps)?.link?.to
  const receiverNeverHadIt = receiver && !isClient(receiver) && !value.presence.has(receiver)
  const node = receiverNeverHadIt ? receiver : failure.node
  // Otherwise, the value was only picked as something to follow.
  const isClaimed = [check, ...steps.filter(({ kind, isCause }) => kind === 'missing' || isCause)].some(
    (claim) => claim.value === value.value,
  )
  if (node === undefined || !isClaimed) return undefined
  // Writes of equal values share one entry, so a node can appear to hold the sibling that it lost.
  return check.reason === 'missing-sibling' || !presenceAt(value, node, at) ? { node, value } : undefined
}

/** Whether the check lists the node among those that are wrong about `subject`. */
export function isNamed(failure: LocatedFailure | undefined, subject: unknown, node: string): boolean {
  return (
    failure !== undefined && failure.check.value === subject && failure.check.nodes?.includes(node) === true
  )
}

/** The step in which the check found that the node listed a value twice. */
export function findRepeat(failure: LocatedFailure | undefined, node: string) {
  return failure?.check.steps?.find((step) => step.kind === 'repeat' && step.node === node)
}
