import type { Comparison } from '../../../demos/compare/comparison.ts'
import type { RenderOptions } from '../../format/render-options.ts'
import { wrapSimple } from '../../format/simple-line.ts'
import { renderCells } from '../../format/simple-table.ts'
import { columnGap } from '../../format/table.ts'

const head = ['', 'choose it when', 'its price']

/** A row for each design, with when to choose it and what it costs. The two columns share the width, and wrap. */
export function renderDecision(
  { contenders, conclusion }: Pick<Comparison, 'contenders' | 'conclusion'>,
  { width, paint }: RenderOptions,
): string[] {
  const nameWidth = Math.min(Math.floor(width / 3), Math.max(...contenders.map(({ name }) => name.length)))
  const textWidth = Math.floor((width - nameWidth - head.length * columnGap.length) / 2)
  const columns = [nameWidth, textWidth, textWidth].map((width) => ({ width, align: 'left' as const }))
  return [
    ...(conclusion === undefined ? [] : wrapSimple(conclusion, width)),
    ...renderCells(head, columns).map((line) => paint('strong', line)),
    ...contenders.flatMap(({ name, chooseWhen, price }) => renderCells([name, chooseWhen, price], columns)),
  ]
}
