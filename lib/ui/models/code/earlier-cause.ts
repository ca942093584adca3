import type { RecordedEdit } from '../../../grading/explain/variable-edits.ts'
import type { CodeStep } from '../../../runtime/program/code-recording.ts'
import { isClient } from '../../../simulator/protocol/message.ts'
import { timerLabel } from '../../../simulator/trace/event.ts'
import { containsValue } from '../../../simulator/trace/trace-index.ts'
import { presenceAt } from '../cluster/propagation.ts'
import { toPayloadValue } from '../cluster/value-flow.ts'
import { findTrigger } from '../playback/explanation.ts'
import type { OpeningReason } from '../viewer/opening-reason.ts'
import type { RunViewerState } from '../viewer/viewer-state.ts'
import { listNodeSteps, type RecordedCode } from './code-view.ts'
import { getFollowedValue, involvesValue, listEdits, mentionsValue, removesValue } from './edits.ts'
import { findDeliveredMessage, listCitedHandlers } from './finding.ts'
import { createMentionTest, splitSources } from './mentions.ts'
import { listTimers } from './timers.ts'

// A check fails where a bug shows, which is often in correct code. Each rule here looks back from the selected step of
// the explanation for an event that led to it.

export type OpeningTarget = { step: CodeStep; reason: OpeningReason }

/** A timer discarded the value, and nothing else touched it before `failing` went wrong. */
export function findExpiry(
  viewer: RunViewerState,
  recording: RecordedCode,
  failing: CodeStep,
): OpeningTarget | undefined {
  const value = getFollowedValue(viewer)
  const edits = listEdits(listNodeSteps(recording, failing.node)).filter(
    ({ step, edit }) => step.at < failing.at && involvesValue(edit, value),
  )
  const last = edits.at(-1)
  // A timer that also sends is emptying an outbox.
  if (last?.step.activity !== timerLabel || last.step.sends.length > 0) return undefined
  if (edits.some(({ step, edit }) => step === last.step && !removesValue(edit, value))) return undefined
  return toRemovalTarget(last)
}

/** The edit must satisfy `removesValue`. */
export function toRemovalTarget({ step, edit }: RecordedEdit): OpeningTarget {
  const [variable = ''] = edit.path
  if (edit.kind !== 'value') return { step, reason: { kind: 'removed', variable, path: edit.path } }
  if (edit.to !== undefined) return { step, reason: { kind: 'overwritten', variable, path: edit.path } }
  return { step, reason: { kind: 'removed', variable, path: [variable, ...edit.path.slice(1, -1)] } }
}

/** An unrelated event canceled a timer that a node set for the value, and the node didn't resend the value in time. */
export function findCanceledTimer(
  viewer: RunViewerState,
  recording: RecordedCode,
): OpeningTarget | undefined {
  const { network, explanation, flow } = viewer
  if (!explanation?.value || getFollowedValue(viewer) === undefined) return undefined
  const deadline = explanation.violation.at
  const payload = toPayloadValue(explanation.value)
  const handlesValue = ({ eventId, sends }: CodeStep) =>
    [findDeliveredMessage(network, eventId), ...sends.map((send) => network.trace.events[send.eventId])].some(
      (event) => event?.kind === 'send' && containsValue(event.body, payload),
    )
  for (const node of explanation.value.presence.keys()) {
    const lastSend = flow.transmissions.findLast(({ from, sentAt }) => from === node && sentAt <= deadline)
    for (const { setBy, line, firings, canceled } of listTimers(listNodeSteps(recording, node))) {
      if (!line || !canceled || firings.length > 0) continue
      const { step } = canceled
      if (step.at > deadline || (lastSend && lastSend.sentAt > step.at)) continue
      // A reply is the usual reason to stop retrying.
      const isReply = findDeliveredMessage(network, step.eventId)?.body.in_reply_to !== undefined
      if (!isReply && handlesValue(setBy) && !handlesValue(step))
        return { step, reason: { kind: 'canceled-timer', setAt: setBy.at, line: canceled.line } }
    }
  }
  return undefined
}

/**
 * The node had the value, but its last message to the peer before the deadline left it out, although the sending code
 * uses a variable that held it.
 */
export function findOmission(viewer: RunViewerState, recording: RecordedCode): OpeningTarget | undefined {
  const { network, explanation, node } = viewer
  const cause = listCitedSteps(viewer).at(-1)
  if (!explanation?.value || cause?.kind !== 'missing') return undefined
  const { value, violation } = explanation
  const steps = listNodeSteps(recording, node)
  const followed = getFollowedValue(viewer)
  const stored = listEdits(steps).filter(({ edit }) => involvesValue(edit, followed))
  const variables = [...new Set(stored.map(({ edit }) => edit.path[0] ?? ''))]
  const send = network.index.serverMessages.findLast(
    ({ event: { src, dest, at }, isReply }) =>
      !isReply && src === node && dest === (cause.link?.to ?? violation.node) && at <= violation.at,
  )?.event
  if (!send || containsValue(send.body, toPayloadValue(value))) return undefined
  // The value may be inside a string or a field name.
  if (mentionsValue(JSON.stringify(send.body), followed)) return undefined
  const held = presenceAt(value, node, send.at)
  if (!held || held.startId > send.id || presenceAt(value, send.dest, send.at)) return undefined
  const isSend = ({ eventId }: { eventId: number }) => eventId === send.id
  const step = steps.find(({ sends }) => sends.some(isSend))
  const variable = variables.find(createMentionTest(splitSources(recording), step, recording.outlines))
  if (!step || variable === undefined) return undefined
  return { step, reason: { kind: 'omitted', variable, peer: send.dest, line: step.sends.find(isSend)?.line } }
}

/** A sender stopped sending to a peer after it changed its entry for that peer, in a variable that its timer reads. */
export function findSilencingChange(
  viewer: RunViewerState,
  recording: RecordedCode,
): OpeningTarget | undefined {
  const cited = listCitedSteps(viewer)
  const cause = cited.at(-1)
  if (cause?.kind !== 'missing') return undefined
  const link = cause.link ?? cited.findLast((step) => step.link?.to === cause.node)?.link
  if (link === undefined) return undefined
  const lastSend = viewer.network.index.serverMessages.findLast(
    ({ event }) => event.src === link.from && event.dest === link.to && event.at <= cause.at,
  )
  const steps = listNodeSteps(recording, link.from)
  const timer = steps.findLast(({ at, activity }) => at <= cause.at && activity === timerLabel)
  if (!lastSend || !timer) return undefined
  const isReadByTimer = createMentionTest(splitSources(recording), timer)
  const change = listEdits(steps).findLast(
    ({ step, edit }) =>
      lastSend.event.at < step.at &&
      step.at < timer.at &&
      involvesValue(edit, link.to) &&
      // Queuing the value for the peer is no reason to stay silent.
      !involvesValue(edit, getFollowedValue(viewer)) &&
      isReadByTimer(edit.path[0] ?? ''),
  )
  if (change === undefined) return undefined
  const variable = change.edit.path[0] ?? ''
  return { step: change.step, reason: { kind: 'went-silent', variable, peer: link.to, until: cause.at } }
}

/**
 * The explanation cites a message with a value that was new to the node, and the handler didn't record the value. If the
 * node's state later went wrong in `failing`, any earlier message counts. Otherwise, only a peer's that had no effect does.
 */
export function findIgnoredMessage(
  viewer: RunViewerState,
  recording: RecordedCode,
  failing?: CodeStep,
): OpeningTarget | undefined {
  const { network, explanation, node } = viewer
  // A store may be right to ignore a write.
  if (!explanation?.value || explanation.check.traffic || (failing && explanation.value.record))
    return undefined
  const payload = toPayloadValue(explanation.value)
  const steps = listNodeSteps(recording, node)
  const stored = listEdits(steps).find(({ edit }) => involvesValue(edit, String(payload)))?.step
  const end = steps.findIndex((step) => step === stored || step === failing || step.at > viewer.at)
  const ignored = listCitedHandlers(viewer, end === -1 ? steps : steps.slice(0, end)).find((step) => {
    const message = findDeliveredMessage(network, step.eventId)
    if (!message || !containsValue(message.body, payload) || step.end?.accuracy !== 'complete') return false
    // Unless some change mentions the value, the program may store it in a form that can't be recognized.
    if (failing) return stored !== undefined
    return !isClient(message.src) && step.changes.length + step.sends.length === 0
  })
  return ignored && { step: ignored, reason: { kind: 'ignored' } }
}

/** Where the last write that the explanation cites reached the selected node, from the client or from its replica. */
export function findWriteArrival(viewer: RunViewerState, recording: RecordedCode): OpeningTarget | undefined {
  const { network, flow, node, at } = viewer
  const key = flow.value?.record?.key
  if (typeof key !== 'string') return undefined
  const steps = listNodeSteps(recording, node).filter((step) => step.at <= at)
  for (const { eventId, value } of listCitedSteps(viewer).toReversed()) {
    const write = network.propagation.values.find(
      (other) => other.record?.key === key && (other.value === value || other.written?.eventId === eventId),
    )
    const request = findTrigger(network, eventId)
    if (!write || request?.kind !== 'deliver' || !isClient(request.src)) continue
    const step = steps.find((other) => {
      if (other.eventId === request.id) return true
      const message = findDeliveredMessage(network, other.eventId)
      return (
        message?.src === request.dest &&
        message.id > request.id &&
        containsKey(message.body, key) &&
        containsValue(message.body, toPayloadValue(write))
      )
    })
    return step && { step, reason: { kind: 'write-arrived', key } }
  }
  return undefined
}

/** A program may send a store's key as a field name or as a value. */
function containsKey(json: unknown, key: string): boolean {
  if (typeof json !== 'object' || json === null) return json === key
  return Object.entries(json).some(([field, part]) => field === key || containsKey(part, key))
}

function listCitedSteps({ explanation, step = -1 }: RunViewerState) {
  return explanation?.check.steps?.slice(0, step + 1) ?? []
}
