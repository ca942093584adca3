import { listWords } from '../../../grading/explain/edit-relevance.ts'
import { listVariableEdits, type RecordedEdit } from '../../../grading/explain/variable-edits.ts'
import type { VariableEdit } from '../../../grading/report/variable-history.ts'
import type { CodeStep } from '../../../runtime/program/code-recording.ts'
import { isCounter } from '../cluster/network-view.ts'
import { toPayloadValue } from '../cluster/value-flow.ts'
import type { RunViewerState } from '../viewer/viewer-state.ts'

const editsBySteps = new WeakMap<CodeStep[], RecordedEdit[]>()

/** The edits of one node's steps, in order. They're computed once, because every frame needs them. */
export function listEdits(steps: CodeStep[]): RecordedEdit[] {
  const edits = editsBySteps.get(steps) ?? listVariableEdits(steps)
  editsBySteps.set(steps, edits)
  return edits
}

/** The selected value as a program would store it, or the member that a chart follows. */
export function getFollowedValue({ network, flow, chart }: RunViewerState): string | undefined {
  // A counter's total is computed, so an equal number in a variable is a coincidence.
  if (isCounter(network)) return undefined
  return flow.value ? String(toPayloadValue(flow.value)) : chart?.subject
}

/** The recorder keeps only display text, so a match is a guess. It may choose what to show, but proves nothing. */
export function mentionsValue(text: string | undefined, value: string | undefined): boolean {
  if (!value || !text?.includes(value)) return false
  const words = listWords(text)
  return listWords(value).every((word) => words.includes(word))
}

export function involvesValue(edit: VariableEdit, value: string | undefined): boolean {
  const contents = edit.kind === 'value' ? [edit.from, edit.to] : edit.members
  return [...edit.path.slice(1), ...contents].some((text) => mentionsValue(text, value))
}

/** Whether the edit drops or overwrites the value. Shrinking an entry that is keyed by the value doesn't count. */
export function removesValue(edit: VariableEdit, value: string | undefined): boolean {
  const mentions = (text: string | undefined) => mentionsValue(text, value)
  if (edit.kind !== 'value') return edit.kind === 'removed' && edit.members.some(mentions)
  if (edit.to === undefined && mentions(edit.path.slice(1).at(-1))) return true
  return mentions(edit.from) && !mentions(edit.to)
}

/** The selected value's key in a store, or the member that a chart follows. */
export function getFollowedKey({ flow, chart }: RunViewerState): string | undefined {
  return flow.value?.record ? String(flow.value.record.key) : chart?.subject
}

/** The variable that stores the key of a failed comparison. Bookkeeping may use the same key, but not its values. */
export function findStateVariable({ explanation }: RunViewerState, steps: CodeStep[]): string | undefined {
  const comparison = explanation?.check.steps?.[explanation.violation.step ?? -1]?.comparison
  const values = comparison?.rows.flatMap(({ value }) => (value === undefined ? [] : String(value))) ?? []
  if (values.length === 0) return undefined
  const key = String(comparison?.subject)
  return listEdits(steps).find(
    ({ edit }) => edit.path.includes(key) && values.some((value) => involvesValue(edit, value)),
  )?.edit.path[0]
}
