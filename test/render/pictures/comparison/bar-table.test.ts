import { expect, it } from 'vitest'
import { screenReaderSymbols } from '../../../../lib/render/format/symbols.ts'
import { renderBarTable } from '../../../../lib/render/pictures/comparison/bar-table.ts'
import { plainStyle } from '../../style.ts'

const rows = [1000, 500, 1, 0, null].map((value) => ({
  name: 'a',
  cells: [{ text: `${value ?? 'never'}`, value }],
}))

it('draws bars in proportion, and none for zero or a missing value', () => {
  const [, ...lines] = renderBarTable({ head: ['cost'], rows }, plainStyle(80))
  expect(lines.map((line) => line.replace(/[\w ]/g, ''))).toEqual([
    '█'.repeat(12),
    '█'.repeat(6),
    '▏',
    '',
    '',
  ])
})

it('gives a screen reader only the numbers', () => {
  const lines = renderBarTable({ head: ['cost'], rows }, { ...plainStyle(80), symbols: screenReaderSymbols })
  expect(lines.join('')).toMatch(/^[\w ]+$/)
})
