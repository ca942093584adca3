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

/** If the check names no value, the table still needs one to follow, so it's one that the steps wrote or carried. */
export function locateFailure(check: CheckResult, network: NetworkView): LocatedFailure {
  const { steps = [], at = network.trace.end.at } = check
  const { values } = network.propagation
  const cause = findCauseStep(steps)
  const findNamed = (source: Pick<Step, 'value'> | undefined) =>
    values.find(({ value }) => value === source?.value)
  const findWritten = ({ eventId = -1 }: Step) => values.find(({ written }) => written?.eventId === eventId)
  const value =
    findNamed({ value: findFailedValue(check) }) ??
    steps.map((step) => findNamed(step) ?? findWritten(step)).findLast(Boolean) ??
    (cause && findCarriedValue(cause, network))
  return { check, at: getFailureTime(at, steps), node: cause?.node, value }
}

/** The simulated time in ms to show for a check that failed at `at`. An action isn't missing before it's due. */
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
  // A wrong read isn't about whichever value it lists first.
  return isClient(event.dest) && carried.length > 1 ? undefined : carried[0]
}
