import { groupBy } from '../../../common/collections.ts'
import type { RecordedEdit } from '../../../grading/explain/variable-edits.ts'
import type { CodeLine, CodeStep } from '../../../runtime/program/code-recording.ts'
import { isClient } from '../../../simulator/protocol/message.ts'
import { timerLabel } from '../../../simulator/trace/event.ts'
import type { RunViewerState } from '../viewer/viewer-state.ts'
import type { CodeView } from './code-view.ts'
import { findStateVariable, getFollowedKey, getFollowedValue, involvesValue, listEdits } from './edits.ts'
import { createMentionTest, readsContents } from './mentions.ts'

export type CodeHistoryRow =
  | ({ kind: 'edit' } & RecordedEdit)
  /**
   * Messages about the selected value, from code that reads the variable. One row stands for the `count` events that sent
   * some between two changes.
   */
  | { kind: 'sends'; step: CodeStep; sends: CodeStep['sends']; count: number }
  /** No timer after the last row sent anything. `step` is the first of them. */
  | { kind: 'idle'; step: CodeStep; count: number }

/** `current` is the row of the step on display, or else the last row before it, or -1. `key` is set if the rows omit other keys. */
export type CodeHistory = {
  variable: string
  key: string | undefined
  rows: CodeHistoryRow[]
  current: number
}

/** The variable whose history is on display: the selected one, the one that's wrong, or the last to change. */
export function getFollowedVariable(
  viewer: RunViewerState,
  { sources, steps, index, finding }: CodeView,
): string | undefined {
  const chosen = viewer.variable ?? viewer.code?.changed ?? (finding && findStateVariable(viewer, steps))
  if (chosen !== undefined) return chosen
  const past = new Set(steps.slice(0, index + 1))
  const edits = listEdits(steps).filter(({ step }) => past.has(step))
  const isMentioned = createMentionTest(sources, steps[index])
  const names = [...new Set(edits.map(({ edit }) => edit.path[0] ?? ''))].filter(isMentioned)
  // A variable that the event uses says more about it than one that happened to change later.
  const used = edits.filter(({ step, edit }) => step === steps[index] || names.includes(edit.path[0] ?? ''))
  const candidates = used.length > 0 ? used : edits
  const latest = candidates.filter(({ step }) => step === candidates.at(-1)?.step)
  const value = getFollowedValue(viewer)
  return (latest.find(({ edit }) => involvesValue(edit, value)) ?? latest[0])?.edit.path[0]
}

/** The run's changes to the followed variable, or only to its failing key. Undefined if it never changes. */
export function buildCodeHistory(viewer: RunViewerState, view: CodeView): CodeHistory | undefined {
  const variable = getFollowedVariable(viewer, view)
  const edits = listEdits(view.steps).filter(({ edit }) => edit.path[0] === variable)
  if (variable === undefined || edits.length === 0) return undefined
  const value = getFollowedValue(viewer)
  const failingKey = viewer.explanation && viewer.variable === undefined ? getFollowedKey(viewer) : undefined
  const shown = edits.filter(({ step }) => step === view.steps[view.index])
  // An event that changed only other keys must still find itself in the history.
  const hasKey = (shown.length > 0 ? shown : edits).some(({ edit }) => edit.path[1] === failingKey)
  const key = hasKey ? failingKey : undefined
  const listed = edits.filter(({ edit }) => key === undefined || (edit.path[1] ?? key) === key)
  const editsByStep = groupBy(listed, ({ step }) => step)
  const holdsValue = listed.some(({ edit }) => involvesValue(edit, value))
  const readsVariable = (lines: CodeLine[]) => readsContents(view.sources, lines, variable, view.outlines)
  const listRelatedSends = ({ sends, lines }: CodeStep) => {
    const ofValue = value === undefined ? [] : sends.filter(({ eventId }) => isSendOfValue(viewer, eventId))
    if (ofValue.length === 0 || !readsVariable(lines)) return []
    return holdsValue ? ofValue : ofValue.filter(({ line }) => line && readsVariable([line]))
  }
  const rows: CodeHistoryRow[] = []
  let current = -1
  let lastListed = -1
  for (const [index, step] of view.steps.entries()) {
    const own = editsByStep.get(step) ?? []
    const first = rows.length
    for (const edit of own) rows.push({ kind: 'edit', ...edit })
    const sends = listRelatedSends(step)
    const previous = rows.at(-1)
    if (sends.length > 0 && previous?.kind === 'sends') {
      previous.count++
      if (index <= view.index) Object.assign(previous, { step, sends })
    } else if (sends.length > 0) rows.push({ kind: 'sends', step, sends, count: 1 })
    if (own.length + sends.length > 0) lastListed = index
    if (index !== view.index) continue
    const offset = own.findIndex(({ edit }) => involvesValue(edit, value))
    current = Math.min(first + Math.max(0, offset), rows.length - 1)
  }
  const timers = view.steps.slice(lastListed + 1).filter(({ activity }) => activity === timerLabel)
  const isUsedByTimer = createMentionTest(view.sources, timers[0], view.outlines)(variable)
  const hasPeers = viewer.network.trace.plan.nodes.length > 1
  if (hasPeers && timers[0] && isUsedByTimer && timers.every(({ sends }) => sends.length === 0))
    rows.push({ kind: 'idle', step: timers[0], count: timers.length })
  return { variable, key, rows, current }
}

export function isSendOfValue({ network, flow }: RunViewerState, eventId: number): boolean {
  const event = network.trace.events[eventId]
  if (event?.kind !== 'send' || isClient(event.dest) || flow.value === undefined) return false
  return flow.messages?.has(event.message) === true
}
