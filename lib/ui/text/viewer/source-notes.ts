import { groupBy } from '../../../common/collections.ts'
import type { CodeLine, CodeStep } from '../../../runtime/program/code-recording.ts'
import type { Tone } from '../../format/paint.ts'
import type { Symbols } from '../../format/symbols.ts'
import { pluralize } from '../../format/text.ts'
import { formatValueLabel, presenceAt } from '../../models/cluster/propagation.ts'
import type { CodeView } from '../../models/code/code-view.ts'
import { getFollowedValue, involvesValue, listEdits, removesValue } from '../../models/code/edits.ts'
import { findMention } from '../../models/code/mentions.ts'
import { listVariables } from '../../models/code/variables.ts'
import { getTableFailure, type RunViewerState } from '../../models/viewer/viewer-state.ts'
import { describeEdit, describeSends, toOneLine } from './code-wording.ts'
import { formatTree } from './variables-pane.ts'

/** An `effect` is something that the line did. A `value` is shown only if there's room beside the line. */
export type SourceNote = { kind: 'effect' | 'value'; line: CodeLine | undefined; tone: Tone; text: string }

const maxEditsPerLine = 2
const maxValueLength = 36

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
    const shown = group.length > maxEditsPerLine ? group.slice(0, 1) : group
    for (const { edit } of shown) add(line, 'title', describeEdit(edit, viewer, symbols))
    if (shown !== group) add(line, 'accent', `and ${pluralize(group.length - 1, 'more change')}`)
    const warning = group.some(({ edit }) => removesValue(edit, value)) && describeUnreachedNode(viewer, step)
    if (warning) add(line, 'bad', warning)
  }
  for (const [line, sends] of groupByLine(step.sends))
    for (const text of describeSends(sends, viewer.network)) add(line, 'accent', text)
  for (const [line, caught] of groupByLine(step.caught))
    for (const error of new Set(caught.map(({ error }) => error)))
      add(line, 'warn', toOneLine(`caught ${error}`))
  return [...notes, ...listValues(view, step)]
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
function listValues(view: CodeView, step: CodeStep): SourceNote[] {
  return listVariables(view).flatMap(({ name, tree, changes }) => {
    const hasChanged = ({ file, line }: CodeLine) =>
      changes.some((change) => change.line?.file === file && change.line.line === line)
    const line = changes.length > 0 ? step.lines.findLast(hasChanged) : findMention(view.sources, step, name)
    // A reused name may mean a local variable on this line.
    if (!tree || !line || view.outlines?.[line.file]?.reusedNames.includes(name)) return []
    const contents = tree.parts.size < maxValueLength ? formatTree(tree) : undefined
    const text = contents && contents.length <= maxValueLength ? contents : tree.value
    if (text === undefined || text === 'Object') return []
    return { kind: 'value', line, tone: 'quiet', text: toOneLine(`${name} = ${text}`) }
  })
}
