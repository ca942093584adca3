import { groupBy } from '../../../common/collections.ts'
import type { RecordedEdit } from '../../../grading/explain/variable-edits.ts'
import type { CodeStep } from '../../../runtime/program/code-recording.ts'
import { isClient } from '../../../simulator/protocol/message.ts'
import { timerLabel } from '../../../simulator/trace/event.ts'
import type { RunViewerState } from '../viewer/viewer-state.ts'
import type { CodeView } from './code-view.ts'
import { findStateVariable, getFollowedValue, involvesValue, listEdits } from './edits.ts'

export type CodeHistoryRow =
  | ({ kind: 'edit' } & RecordedEdit)
  /** Messages about the selected value. */
  | { kind: 'sends'; step: CodeStep; sends: CodeStep['sends'] }
  /** No timer after the last row sent anything. `step` is the first of them. */
  | { kind: 'idle'; step: CodeStep; count: number }

/** `current` is the row of the step on display, or else the last row before it, or -1. */
export type CodeHistory = { variable: string; rows: CodeHistoryRow[]; current: number }

/** The variable whose history is on display: the selected one, the one that's wrong, or the last to change. */
export function getFollowedVariable(
  viewer: RunViewerState,
  { steps, index, finding }: CodeView,
): string | undefined {
  const chosen = viewer.variable ?? viewer.code?.changed ?? (finding && findStateVariable(viewer, steps))
  if (chosen !== undefined) return chosen
  const past = new Set(steps.slice(0, index + 1))
  const edits = listEdits(steps).filter(({ step }) => past.has(step))
  const latest = edits.filter(({ step }) => step === edits.at(-1)?.step)
  const value = getFollowedValue(viewer)
  return (latest.find(({ edit }) => involvesValue(edit, value)) ?? latest[0])?.edit.path[0]
}

/** Every change to the followed variable in the whole run. Undefined if it never changes. */
export function buildCodeHistory(viewer: RunViewerState, view: CodeView): CodeHistory | undefined {
  const variable = getFollowedVariable(viewer, view)
  const edits = listEdits(view.steps).filter(({ edit }) => edit.path[0] === variable)
  if (variable === undefined || edits.length === 0) return undefined
  const value = getFollowedValue(viewer)
  const editsByStep = groupBy(edits, ({ step }) => step)
  const rows: CodeHistoryRow[] = []
  let current = -1
  let lastListed = -1
  for (const [index, step] of view.steps.entries()) {
    const own = editsByStep.get(step) ?? []
    const first = rows.length
    for (const edit of own) rows.push({ kind: 'edit', ...edit })
    const sends = step.sends.filter(({ eventId }) => isSendOfValue(viewer, eventId))
    if (sends.length > 0) rows.push({ kind: 'sends', step, sends })
    if (rows.length > first) lastListed = index
    if (index !== view.index) continue
    const offset = own.findIndex(({ edit }) => involvesValue(edit, value))
    current = Math.min(first + Math.max(0, offset), rows.length - 1)
  }
  const timers = view.steps.slice(lastListed + 1).filter(({ activity }) => activity === timerLabel)
  const hasPeers = viewer.network.trace.plan.nodes.length > 1
  if (hasPeers && timers[0] && timers.every(({ sends }) => sends.length === 0))
    rows.push({ kind: 'idle', step: timers[0], count: timers.length })
  return { variable, rows, current }
}

export function isSendOfValue({ network, flow }: RunViewerState, eventId: number): boolean {
  const event = network.trace.events[eventId]
  if (event?.kind !== 'send' || isClient(event.dest) || flow.value === undefined) return false
  return flow.messages?.has(event.message) === true
}
