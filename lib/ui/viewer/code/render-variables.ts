import type { VariableChange } from '../../../runtime/sandbox/recording/code-recording.ts'
import type { RenderOptions } from '../../text/render-options.ts'
import { sanitize, truncate, wrapPlain } from '../../text/text.ts'
import type { CodeVariable, VariableTree } from './variables.ts'

/** One row for each variable, and one for its changes. The selected variable is shown in full. */
export function layoutVariables(
  variables: CodeVariable[],
  selected: string | undefined,
  style: RenderOptions,
) {
  const { paint, symbols, width } = style
  const rows: string[] = []
  let cursorRow: number | undefined
  for (const { name, tree, changes } of variables) {
    const isSelected = name === selected
    const toRows = (text: string, indent: number) => {
      const line = sanitize(text).replaceAll('\n', ' ')
      const available = width - indent
      return isSelected
        ? wrapPlain(line, available)
        : [truncate(line.slice(0, 2 * width), available, symbols.ellipsis)]
    }
    if (isSelected) cursorRow = rows.length
    const [first = '', ...rest] = toRows(tree ? `${name} = ${formatTree(tree)}` : name, 2)
    const label = `${(isSelected && symbols.pointer) || ' '} ${first}`
    rows.push(isSelected ? paint('title', label) : label, ...rest.map((row) => `  ${row}`))
    const notes = changes.map((change) => describeChange(change, style))
    if (notes.length === 0) continue
    for (const note of isSelected ? notes : [notes.join(', ')])
      rows.push(...toRows(`${symbols.axis.corner} ${note}`, 4).map((row) => `    ${paint('fresh', row)}`))
  }
  return { rows, cursorRow }
}

function formatTree({ value, parts }: VariableTree): string {
  if (parts.size === 0) return value ?? '{}'
  const entries = Array.from(parts, ([key, part]) => formatEntry(key, formatTree(part)))
  return `${value ? `${value} ` : ''}{ ${entries.join(', ')} }`
}

/** A Set's member is its own key. */
const formatEntry = (key: string, value: string) =>
  key === value || !value ? key : key ? `${key}: ${value}` : value

function describeChange({ path, from, to }: VariableChange, { symbols }: RenderOptions): string {
  const key = path.slice(1).join('.')
  if (from !== undefined && to !== undefined) return formatEntry(key, `${from} ${symbols.arrows.right} ${to}`)
  const value = to ?? from ?? ''
  return `${to === undefined ? 'removed' : 'added'} ${value === path.at(-1) ? key : formatEntry(key, value)}`
}
