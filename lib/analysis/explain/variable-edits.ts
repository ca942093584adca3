import { formatRecorded } from '../../common/format.ts'
import type { CodeLine, RecordedCall } from '../../runtime/program/code-recording.ts'
import { maxVariableDepth } from '../../runtime/program/probe-api.ts'
import { startupLabel } from '../../simulator/trace/event.ts'

/** `path` is a variable or a part of one, such as `["acked", "n2"]`. Values are for display. */
type VariableEdit =
  /** `from` is absent if the entry is new, and `to` is absent if it was deleted. */
  | { kind: 'value'; path: string[]; from?: string; to?: string }
  /** A set or an array gained or lost members. */
  | { kind: 'added' | 'removed'; path: string[]; members: string[] }

/** `line` is set if one line made the whole edit. */
export type RecordedEdit = VariableEdit & { line: CodeLine | undefined }

/** A node's variables after one call, and what the call changed. */
export type VariableState = { edits: RecordedEdit[]; variables: Snapshot }

/** A value after some call. Calls share the parts that they didn't change. */
export type Snapshot = { text: string; depth: number; parts: Map<string, Snapshot> }

/** An array this short is easier to read whole than by index. */
const maxWholeLength = 24

/** Turns the recorder's changes to one node, one per primitive, into edits as a programmer would describe them. */
export function replayVariables(calls: RecordedCall[]): Map<RecordedCall, VariableState> {
  let variables: Snapshot = { text: 'Object', depth: 0, parts: new Map() }
  return new Map(
    calls.map((call) => {
      const before = variables
      variables = applyChanges(before, call)
      // Startup only declares the variables.
      const edits = call.activity === startupLabel ? [] : compare([], before, variables)
      return [call, { variables, edits: edits.map((edit) => ({ ...edit, line: findLine(edit, call) })) }]
    }),
  )
}

export function findPart(variables: Snapshot, path: string[]): Snapshot | undefined {
  return path.reduce<Snapshot | undefined>((value, key) => value?.parts.get(key), variables)
}

/** The texts that an edit adds or removes, including the keys below its variable. */
export function listEditedTexts(edit: RecordedEdit): string[] {
  return [...edit.path.slice(1), ...(edit.kind === 'value' ? [edit.from ?? '', edit.to ?? ''] : edit.members)]
}

function applyChanges(before: Snapshot, { changes }: RecordedCall): Snapshot {
  const copies = new Set<Snapshot>()
  const apply = (value: Snapshot, [key, ...rest]: string[], to: string | undefined): Snapshot => {
    const copy = copies.has(value) ? value : { ...value, parts: new Map(value.parts) }
    copies.add(copy)
    if (key === undefined) copy.text = to ?? ''
    else if (rest.length === 0 && to === undefined) copy.parts.delete(key)
    else {
      const part = copy.parts.get(key) ?? { text: '', depth: copy.depth + 1, parts: new Map() }
      copy.parts.set(key, apply(part, rest, to))
    }
    return copy
  }
  return changes.reduce((value, { path, to }) => apply(value, path, to), before)
}

/** `opaque` is a primitive, or a value that the recorder didn't read completely. */
function classify({ text, depth, parts }: Snapshot): 'Set' | 'Array' | 'Map' | 'record' | 'opaque' {
  const [, type, size] = /^(Set|Array|Map)\((\d+)\)$/.exec(text) ?? []
  const isInspectedObject = text === 'Object' && depth < maxVariableDepth
  if (type === undefined) return parts.size > 0 || isInspectedObject ? 'record' : 'opaque'
  if (Number(size) !== parts.size) return 'opaque'
  return type === 'Set' || type === 'Array' ? type : 'Map'
}

function compare(path: string[], before: Snapshot | undefined, after: Snapshot | undefined): VariableEdit[] {
  if (before === after) return []
  if (before === undefined || after === undefined) return replace(path, before, after)
  const kind = classify(after)
  if (kind === 'opaque' || kind !== classify(before)) return replace(path, before, after)
  const newKeys = [...after.parts.keys()].filter((key) => !before.parts.has(key))
  const changed: string[] = []
  for (const [key, part] of before.parts) if (part !== after.parts.get(key)) changed.push(key)
  for (const key of newKeys) changed.push(key)
  const compareParts = () =>
    changed.flatMap((key) => compare([...path, key], before.parts.get(key), after.parts.get(key)))
  const hasSameKeys = newKeys.length === 0 && before.parts.size === after.parts.size
  if (kind === 'record' || kind === 'Map' || (kind === 'Set' && hasSameKeys)) return compareParts()
  const formatChanged = ({ parts }: Snapshot) =>
    changed.flatMap((key) => parts.get(key) ?? []).map(formatSnapshot)
  const old = formatChanged(before)
  const current = formatChanged(after)
  const removed = subtract(old, current)
  const added = subtract(current, old)
  // An array was edited in place, unless an old element turns up at another index.
  if (hasSameKeys && removed.length === old.length)
    return formatSnapshot(after).length <= maxWholeLength ? replace(path, before, after) : compareParts()
  const edits: VariableEdit[] = [
    { kind: 'removed', path, members: removed },
    { kind: 'added', path, members: added },
  ]
  return edits.filter((edit) => edit.kind !== 'value' && edit.members.length > 0)
}

function replace(path: string[], before: Snapshot | undefined, after: Snapshot | undefined): VariableEdit[] {
  const from = before && formatSnapshot(before)
  const to = after && formatSnapshot(after)
  return from === to ? [] : [{ kind: 'value', path, ...(from && { from }), ...(to && { to }) }]
}

/** An array may hold a value several times, so each of `others` cancels only one. */
function subtract(members: string[], others: string[]): string[] {
  const counts = new Map<string, number>()
  for (const other of others) counts.set(other, (counts.get(other) ?? 0) + 1)
  return members.filter((member) => {
    const count = counts.get(member) ?? 0
    counts.set(member, count - 1)
    return count <= 0
  })
}

export function formatSnapshot(value: Snapshot): string {
  const formatMembers = () => [...value.parts.values()].map(formatSnapshot).join(', ')
  const formatEntries = (separator: string) =>
    [...value.parts].map(([key, part]) => formatRecorded(key) + separator + formatSnapshot(part)).join(', ')
  switch (classify(value)) {
    case 'opaque':
      return formatRecorded(value.text)
    case 'Array':
      return `[${formatMembers()}]`
    case 'Set':
      return `Set {${formatMembers()}}`
    case 'Map':
      return `Map {${formatEntries(' => ')}}`
    case 'record':
      return `{${formatEntries(': ')}}`
  }
}

/** An edit has a line only if that line made every change that the edit stands for. */
function findLine({ kind, path }: VariableEdit, { changes }: RecordedCall): CodeLine | undefined {
  // A collection's own change is only its size.
  const minDepth = kind === 'value' ? path.length : path.length + 1
  const parts = changes.filter(
    (change) => change.path.length >= minDepth && path.every((key, depth) => change.path[depth] === key),
  )
  const line = parts[0]?.line
  return parts.every((part) => part.line === line) ? line : undefined
}
