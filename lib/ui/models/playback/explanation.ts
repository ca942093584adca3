import { findCauseStep, getSubject, type Step } from '../../../grading/checks/steps.ts'
import type { CheckResult } from '../../../grading/report/report.ts'
import { isClient, valueKey } from '../../../simulator/protocol/message.ts'
import type { TraceEvent } from '../../../simulator/trace/event.ts'
import { containsValue } from '../../../simulator/trace/trace-index.ts'
import type { NetworkView } from '../cluster/network-view.ts'
import type { FocusedLink } from '../cluster/node-marker.ts'
import type { PropagatedValue } from '../cluster/propagation.ts'
import { getFailureTime } from '../report/failure-time.ts'

/** A step, with the time, node, link and value that selecting it shows. */
export type ExplanationStep = {
  text: string
  at: number
  node: string | undefined
  focus: FocusedLink | undefined
  value: PropagatedValue | undefined
}

export type FailureExplanation = {
  check: CheckResult
  steps: ExplanationStep[]
  /** When the run broke the rule, with the node, link and index of the step that caused it. */
  violation: Omit<ExplanationStep, 'value'> & { step: number | undefined }
  /** The value to follow through the run, if the failure is about one. */
  value: PropagatedValue | undefined
}

export function buildExplanation(check: CheckResult, network: NetworkView): FailureExplanation {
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
      focus: getFocus(step),
      value: findNamedValue(step, network) ?? findStepWrite(step, network, value) ?? value,
    })),
    violation: {
      text: check.message,
      at: getFailureTime(at, steps),
      node: cause?.node,
      focus: cause && getFocus(cause),
      step: cause && steps.indexOf(cause),
    },
    value,
  }
}

/** The times and links that a truncated diagram must still show. */
export function getDiagramAnchors({ steps, violation }: FailureExplanation): DiagramAnchor[] {
  return [...steps, violation].map(({ at, focus }) => ({ at, link: focus?.unsent ? undefined : focus }))
}

function getFocus({ kind, link }: Step): FocusedLink | undefined {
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

/** A simulated time in ms, optionally narrowed to a message on one link. */
export type DiagramAnchor = { at: number; link?: { from: string; to: string } | undefined }

/**
 * The event under which the recording lists the code for `eventId`. Clients have no code, so their requests lead to the
 * handler, and replies to them lead to the sender.
 */
export function findTrigger({ trace, index }: NetworkView, eventId = -1): TraceEvent | undefined {
  const event = trace.events[eventId]
  if (event === undefined) return undefined
  if (['learn', 'forget', 'repeat', 'log'].includes(event.kind))
    return trace.events[event.cause ?? -1] ?? event
  if (!('message' in event) || (event.kind === 'deliver' && !isClient(event.dest))) return event
  const sent = index.sent[event.message]
  return isClient(event.src) ? (sent?.deliveries[0] ?? event) : sent?.event
}
