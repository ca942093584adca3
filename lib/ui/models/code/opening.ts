import { maxBy } from '../../../common/collections.ts'
import type { RecordedEdit } from '../../../grading/explain/variable-edits.ts'
import type { CodeStep } from '../../../runtime/program/code-recording.ts'
import { isClient } from '../../../simulator/protocol/message.ts'
import { startupLabel } from '../../../simulator/trace/event.ts'
import { type RunViewerState, selectStep } from '../viewer/viewer-state.ts'
import { goToStep } from './code-actions.ts'
import { buildCodeView, listNodeSteps, type RecordedCode } from './code-view.ts'
import { findReplySource, findUndoneChange } from './data-flow.ts'
import {
  findCanceledTimer,
  findExpiry,
  findIgnoredMessage,
  findOmission,
  findSilencingChange,
  findWriteArrival,
  type OpeningTarget,
  toRemovalTarget,
} from './earlier-cause.ts'
import { getFollowedValue, involvesValue, listEdits, removesValue } from './edits.ts'
import { getFinding } from './finding.ts'
import { isIdleTimer } from './idle-timers.ts'

/** Moves the selection to the code that best explains it. An event that the learner picked stays selected. */
export function openCode(viewer: RunViewerState, recording: RecordedCode): RunViewerState {
  const target = findTarget(viewer, recording)
  if (target === undefined) return viewer
  const { step, reason } = target
  const variable = 'variable' in reason ? reason.variable : undefined
  const steps = listNodeSteps(recording, step.node)
  const moved = goToStep({ ...viewer, node: step.node }, steps, steps.indexOf(step), variable)
  return { ...moved, code: { ...moved.code, openedFrom: viewer, reason } }
}

/** Undoes `openCode` unless the learner has moved since, so that passing through the tab doesn't lose the failure. */
export function closeCode(viewer: RunViewerState): RunViewerState {
  return viewer.code?.openedFrom ?? viewer
}

function findTarget(viewer: RunViewerState, recording: RecordedCode): OpeningTarget | undefined {
  const { explanation, network, at } = viewer
  const { steps, index } = buildCodeView(viewer, recording)
  const shown = steps[index]
  const isIdle = shown !== undefined && isIdleTimer(shown)
  if (viewer.code && (viewer.code.index !== undefined || !isIdle)) return undefined
  // The last code of a run that threw is the code that threw.
  if (network.trace.end.kind === 'threw' && shown === recording.steps.at(-1)) return undefined
  const isAtEnd = !explanation && at === viewer.timeline.at(-1)?.at
  const current = shown && shown.at >= at && !isIdle && !isAtEnd ? shown : undefined
  if (viewer.step !== undefined && viewer.step === explanation?.violation.step)
    return findCauseTarget(viewer, recording, current)
  if (current) return undefined
  const { edits, ofValue, lastActive } = summarizePast(viewer, steps)
  if (isAtEnd) return toTarget(ofValue[0], 'first-mention') ?? toTarget(edits.at(-1)) ?? lastActive
  return toTarget(ofValue.at(-1), 'latest-mention') ?? lastActive
}

/** `current` is the code that ran at the failure's cause, if any did. Returns undefined to stay there. */
function findCauseTarget(
  viewer: RunViewerState,
  recording: RecordedCode,
  current: CodeStep | undefined,
): OpeningTarget | undefined {
  const check = viewer.explanation?.check
  const cause = check?.steps?.[viewer.step ?? -1]
  const finding = getFinding(viewer, recording)
  const found: OpeningTarget | undefined = finding && { step: finding.step, reason: { kind: 'finding' } }
  if (finding?.kind === 'wrong-state')
    return (
      findExpiry(viewer, recording, finding.step) ??
      findIgnoredMessage(viewer, recording, finding.step) ??
      found
    )
  const isOverdue = cause?.kind === 'missing' || finding?.kind === 'held'
  const cancellation = isOverdue && findCanceledTimer(viewer, recording)
  if (cancellation) return cancellation
  // The explanation of a late value ends at its receiver, which did nothing wrong.
  if (finding?.kind === 'held' || finding?.kind === 'not-stored') return found
  if (current && cause?.comparison) return undefined
  const isAtRead = current !== undefined && isRead(viewer, current)
  const replySource =
    current && !isAtRead && cause?.kind !== 'missing' && findReplySource(viewer, recording, current)
  if (replySource) return replySource
  // Another node's code says less than what this node did at the cause.
  if (current && !isAtRead && cause?.kind === 'note' && cause.node === current.node && !finding)
    return undefined
  if (current && cause?.eventId !== undefined && !isAtRead) return findIgnoredMessage(viewer, recording)

  const steps = listNodeSteps(recording, viewer.node)
  const { value, edits, ofValue, lastActive } = summarizePast(viewer, steps)
  const citedCode = findCitedCode(viewer, recording)
  // A traffic rule is about what the nodes sent, not about their state.
  if (check?.traffic) return citedCode ?? lastActive
  // A member's ID, unlike a value, passes through probe queues all the time.
  const removal = viewer.flow.value && ofValue.findLast(({ edit }) => removesValue(edit, value))
  // Discarding a value explains why its sender gave up, but only if the sender discarded it.
  if (removal && (!finding || finding.step.node === viewer.node)) return toRemovalTarget(removal)
  // A later exchange that the explanation cites says more than the line that stored the value.
  const stored = toTarget(ofValue.at(-1), 'latest-mention')
  const isCitedLater =
    stored &&
    citedCode &&
    citedCode.step.sends.length + citedCode.step.changes.length > 0 &&
    recording.steps.indexOf(citedCode.step) > recording.steps.indexOf(stored.step)
  // No change leads to a write that the node declined, but the explanation cites it.
  const declined =
    citedCode?.step.node === viewer.node && citedCode.step.changes.length === 0 ? citedCode : undefined
  return (
    findSilencingChange(viewer, recording) ??
    found ??
    (isAtRead ? (findWriteArrival(viewer, recording) ?? declined) : undefined) ??
    (citedCode && findUndoneChange(viewer, recording, citedCode.step)) ??
    findOmission(viewer, recording) ??
    findReportedChange(viewer, recording) ??
    (isCitedLater ? citedCode : stored) ??
    citedCode ??
    toTarget(edits.at(-1)) ??
    lastActive
  )
}

/** What a node did up to the clock. `ofValue` are the edits that involve the selected value. */
function summarizePast(viewer: RunViewerState, steps: CodeStep[]) {
  const { at } = viewer
  const value = getFollowedValue(viewer)
  const edits = listEdits(steps).filter(({ step }) => step.at <= at && step.activity !== startupLabel)
  const ofValue = edits.filter(({ edit }) => involvesValue(edit, value))
  const step = steps.findLast((step) => step.at <= at && !isIdleTimer(step) && step.lines.length > 0)
  const lastActive: OpeningTarget | undefined = step && { step, reason: { kind: 'last-active' } }
  return { value, edits, ofValue, lastActive }
}

function toTarget(
  recorded: RecordedEdit | undefined,
  kind: 'changed' | 'first-mention' | 'latest-mention' = 'changed',
): OpeningTarget | undefined {
  return recorded && { step: recorded.step, reason: { kind, variable: recorded.edit.path[0] ?? '' } }
}

/** A read shows that the state is wrong, but not how it got that way. */
function isRead({ network }: RunViewerState, { eventId = -1, changes }: CodeStep): boolean {
  const event = network.trace.events[eventId]
  if (event?.kind !== 'deliver' || !isClient(event.src) || changes.length > 0) return false
  return network.index.sent[event.message]?.event.body.type === network.trace.plan.observe?.request.type
}

/** The change that the report's history ranks highest. If a value failed, the change must involve it. */
function findReportedChange(viewer: RunViewerState, recording: RecordedCode): OpeningTarget | undefined {
  const { explanation } = viewer
  const changes = explanation?.check.history?.flatMap(({ at, node, changes }) =>
    changes.map(({ rank, path }) => ({ at, node, rank, path })),
  )
  const best = maxBy(changes ?? [], ({ rank }) => -rank)
  if (best === undefined) return undefined
  const edits = listEdits(listNodeSteps(recording, best.node))
  const reported = edits.find(
    ({ step, edit }) => step.at === best.at && edit.path.join() === best.path.join(),
  )
  const value = explanation?.value && getFollowedValue(viewer)
  return reported && (value === undefined || involvesValue(reported.edit, value))
    ? toTarget(reported)
    : undefined
}

/** The code behind the latest step of the explanation that has any, up to the selected step. */
function findCitedCode(viewer: RunViewerState, recording: RecordedCode): OpeningTarget | undefined {
  for (let cited = viewer.step ?? -1; cited >= 0; cited--) {
    if (viewer.explanation?.check.steps?.[cited]?.eventId === undefined) continue
    const selection = selectStep(viewer, cited)
    const { steps, index } = buildCodeView(selection, recording)
    const step = steps[index]
    if (step && step.at >= selection.at && !isIdleTimer(step) && !isRead(viewer, step))
      return { step, reason: { kind: 'cited', step: cited } }
  }
  return undefined
}
