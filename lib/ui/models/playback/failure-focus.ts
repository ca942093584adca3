import { findCauseStep, getSubject, type Step } from '../../../grading/checks/steps.ts'
import type { CheckResult } from '../../../grading/report/report.ts'
import { isClient, valueKey } from '../../../simulator/protocol/message.ts'
import { containsValue } from '../../../simulator/trace/trace-index.ts'
import type { NetworkView } from '../cluster/network-view.ts'
import type { FocusedLink } from '../cluster/node-marker.ts'
import type { PropagatedValue } from '../cluster/propagation.ts'
import { getFailureTime } from '../report/failure-time.ts'

/** A step, with the time, node, link and value that selecting it shows. */
export type FocusStep = {
  text: string
  at: number
  node: string | undefined
  link: FocusedLink | undefined
  value: PropagatedValue | undefined
}

/** The value, node and times that the table and the network follow through a failing run. */
export type FailureFocus = {
  check: CheckResult
  steps: FocusStep[]
  /** When the run broke the rule, with the node, link and index of the step that caused it. */
  violation: Omit<FocusStep, 'value'> & { step: number | undefined }
  /** The value to follow through the run, if the failure is about one. */
  value: PropagatedValue | undefined
}

export function buildFailureFocus(check: CheckResult, network: NetworkView): FailureFocus {
  const { steps = [], at = network.trace.end.at } = check
  const cause = findCauseStep(steps)
  const value =
    [check, cause].map((source) => findNamedValue(source, network)).find(Boolean) ??
    steps
      .map((step) => findNamedValue(step, network) ?? findStepWrite(step, network, undefined))
      .findLast(Boolean) ??
    (cause && findCarriedValue(cause, network))
  return {
    check,
    steps: steps.map((step) => ({
      text: step.text,
      at: step.at,
      node: findActor(step, network),
      link: getLink(step),
      value: findNamedValue(step, network) ?? findStepWrite(step, network, value) ?? value,
    })),
    violation: {
      text: check.message,
      at: getFailureTime(at, steps),
      node: cause?.node,
      link: cause && getLink(cause),
      step: cause && steps.indexOf(cause),
    },
    value,
  }
}

function getLink({ kind, link }: Step): FocusedLink | undefined {
  return link && { ...link, unsent: kind === 'missing' }
}

/** A step can blame the other end of its message, but its text and its source line describe the node that acted. */
function findActor({ eventId = -1, node }: Step, { trace }: NetworkView): string | undefined {
  const event = trace.events[eventId]
  return (event && getSubject(event).node) ?? node
}

function findNamedValue(source: Pick<Step, 'value'> | undefined, { propagation }: NetworkView) {
  return propagation.values.find(({ value }) => value === source?.value)
}

/** The value that the step's client request wrote. A merge writes several, of which `preferred` comes first. */
function findStepWrite(
  { eventId = -1 }: Step,
  { propagation }: NetworkView,
  preferred: PropagatedValue | undefined,
): PropagatedValue | undefined {
  const writes = propagation.values.filter(({ written }) => written?.eventId === eventId)
  return writes.find((write) => write === preferred) ?? writes[0]
}

/** The first tracked value in the message that a step points at. */
function findCarriedValue(
  { eventId = -1 }: Step,
  { trace, index, propagation }: NetworkView,
): PropagatedValue | undefined {
  const event = trace.events[eventId]
  if (event === undefined || !('message' in event)) return undefined
  const body = index.sent[event.message]?.event.body
  const isCarried = ({ value }: PropagatedValue) => {
    // Messages carry a store entry's value, not its ID.
    const payload = index.replicaState.get(valueKey(value))?.record?.value ?? value
    return (typeof payload === 'string' || typeof payload === 'number') && containsValue(body, payload)
  }
  const first = propagation.values.find(isCarried)
  // A wrong read isn't about whichever value it lists first.
  return isClient(event.dest) && first !== propagation.values.findLast(isCarried) ? undefined : first
}
