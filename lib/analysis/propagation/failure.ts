import type { CheckResult } from '../../report/report.ts'
import { findCauseStep, type Step } from '../../rules/checks/steps.ts'
import { isClient } from '../../simulator/protocol/message.ts'
import { containsValue } from '../../simulator/trace/trace-index.ts'
import type { NetworkView } from './network-view.ts'
import { type PropagatedValue, toPayloadValue } from './propagation.ts'

/** Where in a run a check failed: when (simulated ms), on which node, and about which value, if any. */
export type LocatedFailure = {
  check: CheckResult
  at: number
  node: string | undefined
  value: PropagatedValue | undefined
}

/** The value that a failure is about, if the check or its steps name one. */
export function findFailedValue({ value, steps = [] }: CheckResult): Step['value'] {
  return value ?? findCauseStep(steps)?.value ?? steps.findLast((step) => step.value !== undefined)?.value
}

/** Finds the time, node and value to show for a failed check. */
export function locateFailure(check: CheckResult, network: NetworkView): LocatedFailure {
  const { steps = [], at = network.trace.end.at } = check
  const node = findCauseStep(steps)?.node
  return { check, at: getFailureTime(at, steps), node, value: chooseValueToFollow(check, network) }
}

/**
 * The value whose propagation the table shows. The table needs one even if the check names none, so this falls back to
 * the last value that a step names or writes, and then to one in the message that caused the failure.
 */
function chooseValueToFollow(check: CheckResult, network: NetworkView): PropagatedValue | undefined {
  const { steps = [] } = check
  const { values } = network.propagation
  const findTracked = (wanted: Step['value']) => values.find(({ value }) => value === wanted)
  const findWritten = ({ eventId = -1 }: Step) => values.find(({ written }) => written?.eventId === eventId)

  const failedValue = findTracked(findFailedValue(check))
  if (failedValue) return failedValue
  const lastStepValue = steps.map((step) => findTracked(step.value) ?? findWritten(step)).findLast(Boolean)
  if (lastStepValue) return lastStepValue
  const cause = findCauseStep(steps)
  return cause && findCarriedValue(cause, network)
}

/**
 * The simulated time in ms to show for a check that failed at `at`. If the cause is a missing action, the time is no
 * earlier than when that action was due.
 */
export function getFailureTime(at: number, steps: Step[] = []): number {
  const cause = findCauseStep(steps)
  return cause?.kind === 'missing' ? Math.max(at, cause.at) : at
}

/** The first tracked value in the message that a step points at. */
function findCarriedValue({ eventId = -1 }: Step, { trace, index, propagation }: NetworkView) {
  const event = trace.events[eventId]
  if (event === undefined || !('message' in event)) return undefined
  const body = index.sent[event.message]?.event.body
  const carried = propagation.values.filter((value) => containsValue(body, toPayloadValue(value)))
  // A reply that lists several values to a client singles out none: the first needn't be the wrong one.
  const isAmbiguousRead = isClient(event.dest) && carried.length > 1
  return isAmbiguousRead ? undefined : carried[0]
}
