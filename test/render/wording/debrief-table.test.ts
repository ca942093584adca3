import { expect, it } from 'vitest'
import { paintPlain } from '../../../lib/render/format/paint.ts'
import { screenReaderSymbols, unicodeSymbols } from '../../../lib/render/format/symbols.ts'
import { renderDebriefTable } from '../../../lib/render/wording/debrief-table.ts'
import type { DebriefFindings } from '../../../lib/rules/grader/lesson.ts'

function render(rows: DebriefFindings['table']['rows'], width = 80, symbols = unicodeSymbols): string {
  const table = {
    columns: [{ heading: '' }, { heading: 'cost' }, { heading: 'median', unit: 'ms' as const }],
    rows,
  }
  const plot = { x: { column: 2, limit: 400 }, y: { column: 1, limit: 30 } }
  const findings = { summary: '', limitation: '', table, plot }
  return renderDebriefTable(findings, { width, paint: paintPlain, symbols }).join('\n')
}

it('shades a point only if it is under both limits', () => {
  const text = render([
    ['A', 29.9, 399],
    ['B', 29.9, 400],
    ['C', 30, 0],
  ])
  expect(text).toMatch(/│C *\n.* 30 │░{14}AB/)
})

it('puts close points side by side, in order, and on their own side of the limit', () => {
  const text = render([
    ['A', 2, 399],
    ['B', 1, 398],
    ['C', 1, 402],
    ['D', 1, 401],
  ])
  expect(text).toMatch(/│░{13}BADC/)
})

it('says which points are missing', () => {
  expect(render([['A', 1, '> 2 s']])).toContain('The plot has no room for A.')
})

it('moves below the table in a narrow window, and is omitted for a screen reader', () => {
  expect(render([['A', 1, 100]], 45).split('\n')).toHaveLength(10)
  expect(render([['A', 1, 100]], 80, screenReaderSymbols).split('\n')).toHaveLength(2)
})
