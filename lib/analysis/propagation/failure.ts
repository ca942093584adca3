import { type Blame, getBlame } from '../../report/blame.ts'
import type { Explanation } from '../../report/explanation.ts'
import type { CheckResult } from '../../report/report.ts'
import { findCauseStep, type Step } from '../../rules/checks/steps.ts'
import { isClient } from '../../simulator/protocol/message.ts'
import { containsValue } from '../../simulator/trace/trace-index.ts'
import type { NetworkView } from './network-view.ts'
import { type PropagatedValue, toPayloadValue } from './propagation.ts'

/** A failed check as the views of its run need it. They take what went wrong from `blame`, and never judge the run. */
export type ExplainedFailure = {
  check: CheckResult
  explanation: Explanation
  blame: Blame
  /** When the explanation ends, in simulated ms. */
  at: number
  /** The node and the value that a view selects at first. */
  node: string | undefined
  value: PropagatedValue | undefined
}

/** The value that a failure is about, if the check or its steps name one. */
export function findFailedValue({ value, steps = [] }: CheckResult): Step['value'] {
  return value ?? findCauseStep(steps)?.value ?? steps.findLast((step) => step.value !== undefined)?.value
}

/** `explanation` must be about `check`, in this run. */
export function toExplainedFailure(
  check: CheckResult,
  explanation: Explanation,
  network: NetworkView,
): ExplainedFailure {
  const { events, opensOn } = explanation
  const blame = getBlame(explanation)
  const times = [...events, ...blame.marks].map(({ at }) => at)
  const at = Math.max(check.at ?? -Infinity, ...times)
  const node = events[opensOn]?.node
  return { check, explanation, blame, at, node, value: chooseValueToFollow(check, network) }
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
