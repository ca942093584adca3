import { maxBy } from '../../../common/collections.ts'
import type { StateComparison } from '../../../grading/checks/state-comparison.ts'
import type { Step } from '../../../grading/checks/steps.ts'
import type { CodeLine, CodeRecording, CodeStep } from '../../../runtime/program/code-recording.ts'
import { isClient } from '../../../simulator/protocol/message.ts'
import { type EventOf, timerLabel } from '../../../simulator/trace/event.ts'
import { containsValue } from '../../../simulator/trace/trace-index.ts'
import type { NetworkView } from '../cluster/network-view.ts'
import { type PropagatedValue, presenceAt } from '../cluster/propagation.ts'
import { toPayloadValue } from '../cluster/value-flow.ts'
import { type FailureExplanation, findTrigger } from '../playback/explanation.ts'
import type { RunViewerState } from '../viewer/viewer-state.ts'
import { findTimerLine, splitSources } from './mentions.ts'
import { type CodeTimer, findPendingTimer } from './timers.ts'

/** A fact from the trace that ties the failure to one call into the code. It doesn't claim that `line` is the bug. */
export type CodeFinding = { step: CodeStep; line?: CodeLine | undefined } & (
  | { kind: 'wrong-state'; comparison: StateComparison }
  /** The last message to `to`, or the last one with `value`, was dropped. The run ended before `pending` was due. */
  | { kind: 'not-resent'; to: string; value: PropagatedValue | undefined; pending: CodeTimer | undefined }
  | { kind: 'not-sent'; to: string; value: PropagatedValue }
  | { kind: 'not-stored'; value: PropagatedValue }
  /** The longest wait on a late value's route. The step set a timer when the value arrived, or else ended the wait. */
  | { kind: 'held'; to: string; value: PropagatedValue; waitMs: number }
)

type Recorded = Pick<Extract<CodeRecording, { kind: 'recorded' }>, 'steps' | 'sources'>
type Evidence = Recorded & { network: NetworkView; explanation: FailureExplanation; cause: Step }

const findings = new WeakMap<FailureExplanation, { steps: CodeStep[]; finding: CodeFinding | undefined }>()

/** The result is cached, because finding it scans the run. */
export function getFinding(
  { network, explanation }: RunViewerState,
  { steps, sources }: Recorded,
): CodeFinding | undefined {
  const cause = explanation?.check.steps?.[explanation.violation.step ?? -1]
  if (!explanation || !cause) return undefined
  const cached = findings.get(explanation)
  if (cached?.steps === steps) return cached.finding
  const evidence = { network, explanation, cause, steps, sources }
  const finding =
    findWrongState(evidence) ??
    findLongestWait(evidence) ??
    findFinalDrop(evidence) ??
    findUnsentValue(evidence) ??
    findUnstoredValue(evidence)
  findings.set(explanation, { steps, finding })
  return finding
}

/** Whether the node gave a client's write the wrong timestamp or vector. */
export function isMisassigned(finding: CodeFinding | undefined): boolean {
  return finding?.kind === 'wrong-state' && finding.comparison.rows.some(({ role }) => role === 'assigned')
}

function findWrongState(evidence: Evidence): CodeFinding | undefined {
  const { comparison, eventId } = evidence.cause
  const step = findHandler(evidence, eventId)
  return comparison && step?.node === comparison.node ? { kind: 'wrong-state', step, comparison } : undefined
}

function findLongestWait(evidence: Evidence): CodeFinding | undefined {
  const { network, cause } = evidence
  const { value, violation } = evidence.explanation
  let arrival = value?.presence.get(cause.node ?? '')?.[0]
  if (!value || arrival?.from !== cause.at || arrival.from <= violation.at) return undefined
  const hops: { send: EventOf<'send'>; arrivalId: number; waitMs: number }[] = []
  while (arrival) {
    const send = findDeliveredMessage(network, arrival.startId)
    const previous: ReturnType<typeof presenceAt> = send && presenceAt(value, send.src, send.at)
    if (!send || !previous || previous.startId >= arrival.startId) break
    hops.push({ send, arrivalId: previous.startId, waitMs: send.at - previous.from })
    arrival = previous
  }
  const longest = maxBy(hops, ({ waitMs }) => waitMs)
  if (!longest?.waitMs) return undefined
  const sender = findSender(evidence, longest.send)
  const receipt = findHandler(evidence, longest.arrivalId)
  const line = receipt && findTimerLine(splitSources(evidence), receipt)
  // The timer's delay decides how long the value waits, and the send doesn't.
  const place = line && sender?.step.activity === timerLabel ? { step: receipt, line } : sender
  return place && { ...place, kind: 'held', to: longest.send.dest, value, waitMs: longest.waitMs }
}

function findFinalDrop(evidence: Evidence): CodeFinding | undefined {
  const { network, explanation, cause } = evidence
  if (cause.kind !== 'missing') return undefined
  const cited = explanation.check.steps?.map(({ eventId }) => findTrigger(network, eventId)) ?? []
  for (const send of cited.toReversed()) {
    if (send?.kind !== 'send' || send.dest !== (cause.link?.to ?? cause.node)) continue
    const { value } = explanation
    const lost = value && !value.presence.has(send.dest) && carries(send, value) ? value : undefined
    const last = network.index.serverMessages.findLast(
      ({ event }) => event.src === send.src && event.dest === send.dest && (!lost || carries(event, lost)),
    )
    if (last?.event.id !== send.id || last.deliveries.length > 0 || last.drops.length === 0) continue
    const sender = findSender(evidence, send)
    if (sender === undefined) return undefined
    const steps = evidence.steps.filter(({ node }) => node === send.src)
    const pending = findPendingTimer(steps, sender.step, network.propagation.end)
    return { ...sender, kind: 'not-resent', to: send.dest, value: lost, pending }
  }
  return undefined
}

function findUnsentValue(evidence: Evidence): CodeFinding | undefined {
  const { network, explanation, cause, steps } = evidence
  const { value } = explanation
  if (cause.kind !== 'missing' || !cause.link || !value || value.presence.has(cause.link.to)) return undefined
  const { from, to } = cause.link
  const step = findHandler(evidence, value.presence.get(from)?.[0]?.startId)
  // If the node has timers, forwarding may not be the handler's job.
  if (
    !step?.end ||
    isClient(to) ||
    steps.some(({ node, activity }) => node === from && activity === timerLabel)
  )
    return undefined
  const sends = network.index.serverMessages.filter(({ event }) => event.src === from && event.at >= step.at)
  if (sends.some(({ event }) => event.dest === to)) return undefined
  const forward = step.sends.find(({ eventId }) =>
    sends.some(({ event, isReply }) => event.id === eventId && !isReply),
  )
  return { kind: 'not-sent', step, line: forward?.line, to, value }
}

function findUnstoredValue(evidence: Evidence): CodeFinding | undefined {
  const { network, explanation, cause } = evidence
  const { value } = explanation
  const step = findHandler(evidence, cause.eventId)
  const send = findDeliveredMessage(network, step?.eventId)
  // A store may be right to ignore a write.
  if (!step || !send || !value || value.record || explanation.check.traffic) return undefined
  const isIgnored = cause.value === value.value && carries(send, value) && !value.presence.has(step.node)
  return isIgnored ? { kind: 'not-stored', step, value } : undefined
}

const carries = ({ body }: EventOf<'send'>, value: PropagatedValue) =>
  containsValue(body, toPayloadValue(value))

export function findDeliveredMessage(
  network: NetworkView,
  eventId: number | undefined,
): EventOf<'send'> | undefined {
  const trigger = findTrigger(network, eventId)
  return trigger?.kind === 'deliver' ? network.index.sent[trigger.message]?.event : undefined
}

/** Those of `steps` that handled a message that the explanation cites. */
export function listCitedHandlers({ network, explanation }: RunViewerState, steps: CodeStep[]): CodeStep[] {
  const triggers = explanation?.check.steps?.map(({ eventId }) => findTrigger(network, eventId)) ?? []
  const deliveries = new Set(triggers.flatMap((event) => (event?.kind === 'deliver' ? event.id : [])))
  return steps.filter(({ eventId = -1 }) => deliveries.has(eventId))
}

function findHandler({ network, steps }: Evidence, eventId: number | undefined): CodeStep | undefined {
  const trigger = findTrigger(network, eventId)
  return trigger && steps.find((step) => [step, ...step.sends].some((event) => event.eventId === trigger.id))
}

function findSender(evidence: Evidence, { id }: EventOf<'send'>) {
  const step = findHandler(evidence, id)
  return step && { step, line: step.sends.find(({ eventId }) => eventId === id)?.line }
}
