import { abbreviateValue } from '../../../common/abbreviate.ts'
import type { StateComparison } from '../../../rules/checks/state-comparison.ts'
import type { RenderOptions } from '../../format/render-options.ts'
import { formatTable, measureCells } from '../../format/table.ts'
import { measureWidth, truncate, wrapIndented } from '../../format/text.ts'
import { tabulateComparison } from '../../wording/state-comparison.ts'

const minValueWidth = 14

/** In a narrow pane, values are shortened and notes move below their rows, so that the deciding fields stay visible. */
export function renderComparison(comparison: StateComparison, style: RenderOptions): string[] {
  const { paint, symbols, width } = style
  const { head, rows } = tabulateComparison(comparison)
  const widths = measureCells([head, ...rows.map(({ cells }) => cells)], measureWidth)
  const excess = widths.reduce((sum, column) => sum + column + 2, 0) - width
  const valueWidth = Math.max(minValueWidth, (widths[1] ?? 0) - excess)
  const [header = '', ...lines] = formatTable(
    [
      head.map((heading) => paint('strong', heading)),
      ...rows.map(({ cells }) =>
        cells.with(1, abbreviateValue(cells[1] ?? '', valueWidth, symbols.ellipsis)),
      ),
    ],
    { measure: measureWidth },
  )
  const body = rows.flatMap(({ note, isWrong }, index) => {
    const line = isWrong ? paint('bad', `${symbols.failed} ${lines[index]}`) : `  ${lines[index]}`
    if (note === '') return line
    if (measureWidth(`${line}  ${note}`) <= width) return `${line}  ${paint('accent', note)}`
    return [line, ...wrapIndented(' '.repeat((widths[0] ?? 0) + 4), paint('accent', note), width)]
  })
  return [`  ${header}`, ...body].map((line) => truncate(line.trimEnd(), width, symbols.ellipsis))
}
