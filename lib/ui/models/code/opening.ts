import { maxBy } from '../../../common/collections.ts'
import type { RecordedEdit } from '../../../grading/explain/variable-edits.ts'
import type { CodeStep } from '../../../runtime/program/code-recording.ts'
import { isClient } from '../../../simulator/protocol/message.ts'
import { startupLabel } from '../../../simulator/trace/event.ts'
import { type RunViewerState, selectStep } from '../viewer/viewer-state.ts'
import { goToStep } from './code-actions.ts'
import { buildCodeView, listNodeSteps, type RecordedCode } from './code-view.ts'
import { getFollowedValue, involvesValue, listEdits, removesValue } from './edits.ts'
import { getFinding } from './finding.ts'
import { isIdleTimer } from './idle-timers.ts'

type OpeningTarget = { step: CodeStep; variable?: string | undefined; isCited?: true }

/** Moves the selection to the code that best explains it. An event that the learner picked stays selected. */
export function openCode(viewer: RunViewerState, recording: RecordedCode): RunViewerState {
  const target = findTarget(viewer, recording)
  if (target === undefined) return viewer
  const { step, variable, isCited } = target
  const steps = listNodeSteps(recording, step.node)
  const moved = goToStep({ ...viewer, node: step.node }, steps, steps.indexOf(step), variable)
  return { ...moved, code: { ...moved.code, openedFrom: viewer, isCited } }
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
  const isAtCause = viewer.step !== undefined && viewer.step === explanation?.violation.step
  const isAtEnd = !explanation && at === viewer.timeline.at(-1)?.at
  const cited = explanation?.check.steps?.[viewer.step ?? -1]
  const finding = isAtCause ? getFinding(viewer, recording.steps) : undefined
  // The explanation of a late value ends at its receiver, which did nothing wrong.
  if (finding?.kind === 'held') return { step: finding.step }
  if (finding?.kind === 'wrong-state' || finding?.kind === 'not-stored') return { step: finding.step }
  if (shown && shown.at >= at && !isIdle && !isAtEnd) {
    if (!isAtCause || cited?.comparison) return undefined
    if (cited?.eventId !== undefined && !isRead(viewer, shown)) return undefined
  }

  const value = getFollowedValue(viewer)
  const edits = listEdits(steps).filter(({ step }) => step.at <= at && step.activity !== startupLabel)
  const ofValue = edits.filter(({ edit }) => involvesValue(edit, value))
  const lastActive = steps.findLast((step) => step.at <= at && !isIdleTimer(step) && step.lines.length > 0)
  const fallback = lastActive && { step: lastActive }
  if (isAtEnd) return toTarget(ofValue[0] ?? edits.at(-1)) ?? fallback
  if (!isAtCause) return toTarget(ofValue.at(-1)) ?? fallback
  const citedCode = findCitedCode(viewer, recording)
  // A traffic rule is about what the nodes sent, not about their state.
  if (explanation?.check.traffic) return citedCode ?? fallback
  // The node's last attempt to send a value says more than the line that stored it.
  const stored = toTarget(ofValue.at(-1))
  const isCitedLater =
    stored && citedCode?.step.sends[0] && steps.indexOf(citedCode.step) > steps.indexOf(stored.step)
  const removal = toTarget(ofValue.findLast(({ edit }) => removesValue(edit, value)))
  if (finding) {
    // Discarding a value explains why its sender gave up, but only if the sender discarded it.
    return removal?.step.node === finding.step.node ? removal : { step: finding.step }
  }
  return (
    removal ??
    findReportedChange(viewer, recording) ??
    (isCitedLater ? citedCode : stored) ??
    citedCode ??
    toTarget(edits.at(-1)) ??
    fallback
  )
}

function toTarget(recorded: RecordedEdit | undefined): OpeningTarget | undefined {
  return recorded && { step: recorded.step, variable: recorded.edit.path[0] }
}

/** A read shows that the state is wrong, but not how it got that way. */
function isRead({ network }: RunViewerState, { eventId = -1, changes }: CodeStep): boolean {
  const event = network.trace.events[eventId]
  if (event?.kind !== 'deliver' || !isClient(event.src) || changes.length > 0) return false
  return network.index.sent[event.message]?.event.body.type === network.trace.plan.observe?.request.type
}

/** The change that the report's history ranks highest. */
function findReportedChange(
  { explanation }: RunViewerState,
  recording: RecordedCode,
): OpeningTarget | undefined {
  const changes = explanation?.check.history?.flatMap(({ at, node, changes }) =>
    changes.map(({ rank, path }) => ({ at, node, rank, path })),
  )
  const best = maxBy(changes ?? [], ({ rank }) => -rank)
  if (best === undefined) return undefined
  const edits = listEdits(listNodeSteps(recording, best.node))
  return toTarget(
    edits.find(({ step, edit }) => step.at === best.at && edit.path.join() === best.path.join()),
  )
}

/** The code behind the latest step of the explanation that has any, up to the selected step. */
function findCitedCode(viewer: RunViewerState, recording: RecordedCode): OpeningTarget | undefined {
  for (let cited = viewer.step ?? -1; cited >= 0; cited--) {
    if (viewer.explanation?.check.steps?.[cited]?.eventId === undefined) continue
    const selection = selectStep(viewer, cited)
    const { steps, index } = buildCodeView(selection, recording)
    const step = steps[index]
    if (step && step.at >= selection.at && !isIdleTimer(step) && !isRead(viewer, step))
      return { step, isCited: true }
  }
  return undefined
}
