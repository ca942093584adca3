import type { VariableChange } from '../../../runtime/program/code-recording.ts'
import type { RenderOptions } from '../../format/render-options.ts'
import { sanitize, truncate, wrapPlain } from '../../format/text.ts'
import type { CodeVariable, VariableTree } from '../../models/code/variables.ts'

const maxRemovedWidth = 60

/** One row for each variable, and one for its changes. The selected variable is shown in full. */
export function layoutVariables(
  variables: CodeVariable[],
  selected: string | undefined,
  style: RenderOptions,
) {
  const { paint, symbols, width } = style
  const rows: string[] = []
  let cursorRow: number | undefined
  for (const variable of variables) {
    const { name, tree, changes } = variable
    const isSelected = name === selected
    const toRows = (text: string, indent: number) => {
      const line = sanitize(text).replaceAll('\n', ' ')
      const available = width - indent
      return isSelected
        ? wrapPlain(line, available)
        : [truncate(line.slice(0, 2 * width), available, symbols.ellipsis)]
    }
    if (isSelected) cursorRow = rows.length
    const isNew = changes.some(({ path, from }) => path.length === 1 && from === undefined)
    const [first = '', ...rest] = toRows(
      tree ? `${name}${isNew ? ' (new)' : ''} = ${formatTree(tree)}` : name,
      2,
    )
    const label = `${(isSelected && symbols.pointer) || ' '} ${first}`
    const tone = isSelected ? 'title' : isNew && 'fresh'
    rows.push(tone ? paint(tone, label) : label, ...rest.map((row) => `  ${row}`))
    const notes = changes.map((change) => describeChange(change, variable, style))
    if (isNew || notes.length === 0) continue
    for (const note of isSelected ? notes : [notes.join(', ')])
      rows.push(...toRows(`${symbols.axis.corner} ${note}`, 4).map((row) => `    ${paint('fresh', row)}`))
  }
  return { rows, cursorRow }
}

/** The recorder labels a container with its class and size, such as `Set(2)`. */
const isA = (kind: 'Array' | 'Set', tree: VariableTree | undefined) =>
  tree?.value === `${kind}(${tree?.parts.size})`

export function formatTree(tree: VariableTree): string {
  const { value = 'Object', parts } = tree
  const hasKeys = !isA('Array', tree) && !isA('Set', tree)
  const entries = Array.from(parts, ([key, part]) => (hasKeys ? `${key}: ` : '') + formatTree(part)).join(
    ', ',
  )
  if (isA('Array', tree)) return `[${entries}]`
  if (value === 'Object') return entries ? `{ ${entries} }` : '{}'
  return entries ? `${value} { ${entries} }` : value
}

function describeChange(
  { path, from, to }: VariableChange,
  { tree: after, before }: CodeVariable,
  { symbols }: RenderOptions,
): string {
  const keys = path.slice(1)
  const find = (root: VariableTree | undefined, keys: string[]) =>
    keys.reduce((tree, key) => tree?.parts.get(key), root)
  const [tree, parent] = [find(to === undefined ? before : after, keys), find(after, keys.slice(0, -1))]
  const text = tree ? formatTree(tree) : (to ?? from ?? '')
  const value =
    to === undefined
      ? truncate(sanitize(text.slice(0, 2 * maxRemovedWidth)), maxRemovedWidth, symbols.ellipsis)
      : text
  const isMember = keys.length > 0 && isA('Set', parent)
  const key = (isMember ? keys.slice(0, -1) : keys).join('.')
  const label = key && `${key}: `
  if (from !== undefined && to !== undefined) return `${label}${from} ${symbols.arrows.right} ${value}`
  const verb = to === undefined ? 'removed' : 'added'
  if (keys.length === 0) return verb
  return isMember ? `${label}${verb} ${value}` : `${verb} ${label}${value}`
}
