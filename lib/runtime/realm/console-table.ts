import type { Inspector } from './inspector.ts'

const isObject = (value: unknown): value is object =>
  typeof value === 'function' || (typeof value === 'object' && value !== null)

/** Draws `data` exactly as Node's `console.table` does, which a realm can't call. `properties` selects the columns. */
export function formatTable(data: object, properties: string[] | undefined, inspector: Inspector): string {
  const formatCell = (value: unknown) => {
    const isLarge = isObject(value) && !Array.isArray(value) && Object.keys(value).length > 2
    return inspector.inspect(value, { depth: isLarge ? -1 : 0, maxArrayLength: 3, breakLength: Infinity })
  }
  const draw = (rows: string[][]) => drawGrid(rows, inspector.getStringWidth)
  if (data instanceof Map) {
    const rows = [...data].map(([key, value], index) => [index, key, value].map(formatCell))
    return draw([['(iteration index)', 'Key', 'Values'], ...rows])
  }
  if (data instanceof Set) {
    const rows = [...data].map((value, index) => [index, value].map(formatCell))
    return draw([['(iteration index)', 'Values'], ...rows])
  }
  const entries = Object.entries(data)
  const names = properties ?? entries.flatMap(([, row]) => (isObject(row) ? Object.keys(row) : []))
  // An object orders the columns as Node does, with integer keys first.
  const columns = Object.keys(Object.fromEntries(names.map((name) => [name, true])))
  const hasValues = properties === undefined && entries.some(([, row]) => !isObject(row))
  const rows = entries.map(([index, row]) => [
    index,
    ...columns.map((name) =>
      isObject(row) && Object.hasOwn(row, name) ? formatCell(row[name as never]) : '',
    ),
    ...(hasValues ? [isObject(row) ? '' : formatCell(row)] : []),
  ])
  return draw([['(index)', ...columns, ...(hasValues ? ['Values'] : [])], ...rows])
}

function drawGrid(rows: string[][], measure: (text: string) => number): string {
  const widths = (rows[0] ?? []).map((_, column) =>
    rows.reduce((width, row) => Math.max(width, measure(row[column] ?? '')), 0),
  )
  const drawRule = (left: string, middle: string, right: string) =>
    left + widths.map((width) => '─'.repeat(width + 2)).join(middle) + right
  const [header, ...body] = rows.map((row) => {
    const cells = row.map((cell, column) => cell + ' '.repeat((widths[column] ?? 0) - measure(cell)))
    return `│ ${cells.join(' │ ')} │`
  })
  return [drawRule('┌', '┬', '┐'), header, drawRule('├', '┼', '┤'), ...body, drawRule('└', '┴', '┘')].join(
    '\n',
  )
}
