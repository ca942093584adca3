import { groupBy } from '../../../common/collections.ts'
import { formatExactTime } from '../../../common/format.ts'
import type { CodeLine, CodeStep } from '../../../runtime/program/code-recording.ts'
import { startupLabel } from '../../../simulator/trace/event.ts'
import type { Tone } from '../../format/paint.ts'
import type { Symbols } from '../../format/symbols.ts'
import { pluralize } from '../../format/text.ts'
import { formatValueLabel, presenceAt } from '../../models/cluster/propagation.ts'
import type { CodeView } from '../../models/code/code-view.ts'
import {
  getFollowedKey,
  getFollowedValue,
  involvesValue,
  listEdits,
  removesValue,
} from '../../models/code/edits.ts'
import { getFollowedVariable, isSendOfValue } from '../../models/code/history.ts'
import { listInputLines } from '../../models/code/line-ranking.ts'
import { findChangingLine, findMention, isDecision } from '../../models/code/mentions.ts'
import { listVariables } from '../../models/code/variables.ts'
import { getTableFailure, type RunViewerState } from '../../models/viewer/viewer-state.ts'
import { describeEdit, describeSends, toOneLine } from './code-wording.ts'
import { describeFinding } from './finding-wording.ts'
import { describeTimers } from './timer-notes.ts'
import { formatTree } from './variables-pane.ts'

/**
 * A note goes beside its line if there's room. Otherwise, a `value` is omitted, and the others go below. An `input` is a
 * value that a condition or a loop read.
 */
export type SourceNote = {
  kind: 'effect' | 'value' | 'input'
  line: CodeLine | undefined
  tone: Tone
  text: string
}

const maxEditsPerLine = 2
const maxSendsPerLine = 2
const maxValueLength = 36
const maxEntryLength = 70

export function listSourceNotes(viewer: RunViewerState, view: CodeView, symbols: Symbols): SourceNote[] {
  const step = view.steps[view.index]
  if (step === undefined) return []
  const notes: SourceNote[] = []
  const add = (line: CodeLine | undefined, tone: Tone, text: string) =>
    notes.push({ kind: 'effect', line, tone, text })
  const value = getFollowedValue(viewer)
  const edits = listEdits(view.steps)
    .filter((recorded) => recorded.step === step)
    .sort((a, b) => Number(involvesValue(b.edit, value)) - Number(involvesValue(a.edit, value)))
  for (const [line, group] of groupByLine(edits)) {
    const texts = group.slice(0, maxEditsPerLine).map(({ edit }) => describeEdit(edit, viewer, symbols))
    const fits = group.length <= maxEditsPerLine && texts.join('').length <= maxEntryLength
    const shown = fits ? texts : texts.slice(0, 1)
    for (const text of shown) add(line, 'title', text)
    if (shown.length < group.length) add(line, 'accent', `and ${pluralize(group.length - 1, 'more change')}`)
    const warning = group.some(({ edit }) => removesValue(edit, value)) && describeUnreachedNode(viewer, step)
    if (warning) add(line, 'bad', warning)
  }
  for (const [line, sends] of groupByLine(step.sends))
    for (const text of summarizeSends(sends, viewer)) add(line, 'accent', text)
  for (const [line, caught] of groupByLine(step.caught))
    for (const error of new Set(caught.map(({ error }) => error)))
      add(line, 'warn', toOneLine(`caught ${error}`))
  for (const [line, [first, ...others]] of groupByLine(describeTimers(view.steps, step))) {
    if (first) add(line, 'accent', first.text)
    if (others.length > 0) add(line, 'accent', `and ${pluralize(others.length, 'more timer')}`)
  }
  if (view.finding)
    add(view.finding.line, 'bad', toOneLine(`${symbols.failed} ${describeFinding(view.finding)}`).trim())
  return [
    ...notes,
    ...listLocals(view, step),
    ...listValues(viewer, view, step),
    ...listOtherChanges(viewer, view, step),
  ]
}

function listLocals(view: CodeView, { locals = [] }: CodeStep): SourceNote[] {
  // The node's variables have notes of their own.
  const variables = new Set(listVariables(view).map(({ name }) => name))
  return locals
    .filter(({ name, value }) => !variables.has(name) && value.length <= maxValueLength)
    .map(({ name, value, line }) => ({
      kind: 'value',
      line,
      tone: 'quiet',
      text: toOneLine(`${name} = ${value}`),
    }))
}

/** Explains why a line that didn't run in this step is on display. */
function listOtherChanges({ code }: RunViewerState, view: CodeView, step: CodeStep): SourceNote[] {
  return listInputLines(view, code?.reason).flatMap(({ variable, writer, ...line }): SourceNote | [] => {
    if (writer === undefined) return []
    const isLater = writer.at > step.at
    const when = writer.at === step.at ? 'in another event' : `at ${formatExactTime(writer.at)}`
    const text = toOneLine(`changed ${variable} ${isLater ? 'later, ' : ''}${when}`)
    return { kind: isLater ? 'input' : 'value', line, tone: 'quiet', text }
  })
}

/** A long list would push the code off the screen, so it unfolds only when the learner moves the cursor. */
function summarizeSends(sends: CodeStep['sends'], viewer: RunViewerState): string[] {
  if (viewer.code?.line) return describeSends(sends, viewer, { maxReceivers: Infinity })
  const texts = describeSends(sends, viewer)
  if (texts.length <= maxSendsPerLine) return texts
  const ofValue = sends.filter(({ eventId }) => isSendOfValue(viewer, eventId))
  const [first = ''] = ofValue.length > 0 ? describeSends(ofValue, viewer) : texts
  return [first, `${pluralize(sends.length, 'message')} in all`]
}

function groupByLine<Item extends { line?: CodeLine | undefined }>(items: Item[]) {
  const groups = groupBy(items, ({ line }) => `${line?.file}:${line?.line}`)
  return Array.from(groups.values(), (group) => [group[0]?.line, group] as const)
}

function describeUnreachedNode(viewer: RunViewerState, step: CodeStep): string | undefined {
  const { node = step.node, missing } = getTableFailure({ ...viewer, at: Infinity }) ?? {}
  if (!missing || missing !== viewer.flow.value || node === step.node) return undefined
  return presenceAt(missing, node, step.at)
    ? undefined
    : `${node} doesn't have ${formatValueLabel(missing)} yet`
}

/** Values are recorded after the step, so a changed variable goes beside the last line that changed it. */
function listValues(viewer: RunViewerState, view: CodeView, step: CodeStep): SourceNote[] {
  const followed = viewer.explanation && getFollowedVariable(viewer, view)
  return listVariables(view).flatMap(({ name, tree, changes }): SourceNote | [] => {
    const hasChanged = ({ file, line }: CodeLine) =>
      changes.some((change) => change.line?.file === file && change.line.line === line)
    const changingLine =
      step.activity === startupLabel
        ? findChangingLine(view.sources, step, name)
        : step.lines.findLast(hasChanged)
    const line = changes.length > 0 ? changingLine : findMention(view.sources, step, name)
    // A reused name may mean a local variable on this line.
    if (!tree || !line || view.outlines?.[line.file]?.reusedNames.includes(name)) return []
    // The change's own note already ends with the new value.
    if (
      changes.some(({ path, from }) => path.length === 1 && from !== undefined) &&
      step.activity !== startupLabel
    )
      return []
    const contents = tree.parts.size < maxValueLength ? formatTree(tree) : undefined
    const text = contents && contents.length <= maxValueLength ? contents : tree.value
    // A size such as Map(1) hides the fields that decided a conflict, so the entry at stake gets a row of its own.
    const key = getFollowedKey(viewer) ?? changes[0]?.path[1] ?? getFollowedValue(viewer) ?? ''
    const isInput =
      viewer.explanation !== undefined &&
      (changes.length === 0 || step.activity === startupLabel) &&
      isDecision(view.sources, line)
    const entry = (name === followed || isInput) && text !== contents ? tree.parts.get(key) : undefined
    const isInEdit = changes.some(({ path }) => path.length === 2 && path[1] === key)
    if (entry?.parts.size && !isInEdit) {
      const entryText = toOneLine(`${name}.${key} = ${formatTree(entry)}`)
      if (entryText.length <= maxEntryLength)
        return { kind: changes.length > 0 ? 'value' : 'input', line, tone: 'quiet', text: entryText }
    }
    if (text === undefined || text === 'Object') return []
    return {
      kind: isInput && text === contents ? 'input' : 'value',
      line,
      tone: 'quiet',
      text: toOneLine(`${name} = ${text}`),
    }
  })
}
