import type { ComparisonChartData } from '../../../demos/compare/comparison.ts'
import { formatDuration } from '../../../grading/checks/format.ts'
import type { RenderOptions } from '../render-options.ts'

const rows = 10
const widest = 60
/** With fewer columns there is only the table. */
const narrowest = 30

/**
 * How many there were by then, over time, for each contender: its first letter marks its line, and a rule the limit.
 * Where several are equal, the first of them is seen.
 */
export function renderCountChart(
  { caption, limit, until, moments, cuts }: ComparisonChartData,
  names: readonly string[],
  { width, paint, symbols }: RenderOptions,
): string[] {
  const top = Math.max(limit, ...moments.map(({ length }) => length))
  const scale = String(top).length + 3
  const columns = Math.min(widest, width - scale - 1)
  if (columns < narrowest) return []
  const rowOf = (count: number) => Math.round((1 - count / top) * (rows - 1))
  const cells = Array.from({ length: rows }, (_, row) =>
    new Array<string>(columns).fill(row === rowOf(limit) ? symbols.network.missing[0] : ' '),
  )
  for (let place = moments.length - 1; place >= 0; place--) {
    const sign = names[place]?.charAt(0).toUpperCase() ?? ''
    let last = rows - 1
    for (let column = 0; column < columns; column++) {
      const time = (column / (columns - 1)) * until
      const row = rowOf(moments[place]?.filter((at) => at <= time).length ?? 0)
      // A steep line has no gaps.
      for (let between = Math.min(row, last); between <= Math.max(row, last); between++) {
        if (between === row || between !== last) (cells[between] as string[])[column] = sign
      }
      last = row
    }
  }
  const labels = new Map([
    [rowOf(0), '0'],
    [rowOf(top), String(top)],
    [rowOf(limit), String(limit)],
  ])
  const margin = ' '.repeat(scale)
  const isCut = (column: number) => {
    const time = (column / (columns - 1)) * until
    return cuts.some(({ from, to }) => from <= time && time < to)
  }
  const axis = Array.from({ length: columns }, (_, column) =>
    isCut(column) ? symbols.network.cut : symbols.axis.horizontal,
  )
  const [start, end] = [formatDuration(0), formatDuration(until)]
  const middle = `${caption}${cuts.length === 0 ? '' : `; ${symbols.network.cut} the network is cut`}`
  return [
    ...cells.map(
      (line, row) =>
        `${(labels.get(row) ?? '').padStart(scale - 1)} ${symbols.axis.vertical}${line.join('').trimEnd()}`,
    ),
    `${margin}${symbols.axis.corner}${axis.join('')}`,
    paint(
      'quiet',
      `${margin} ${start}  ${middle}${end.padStart(columns - start.length - middle.length - 2)}`,
    ),
  ]
}
