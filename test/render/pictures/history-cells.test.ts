import { expect, it } from 'vitest'
import type { CellError, History, HistoryCell } from '../../../lib/analysis/history/history.ts'
import { unicodeSymbols } from '../../../lib/render/format/symbols.ts'
import { formatCell } from '../../../lib/render/pictures/history/cells.ts'

const entry = (value: number) => ({ id: value, value })
const extra = (value: number): CellError => ({ kind: 'extra', entry: entry(value) })
const lacks = (value: number): CellError => ({ kind: 'lacks', entry: entry(value) })
const set = { model: 'removable-set' }
const siblings = { model: 'register-store', hasSiblings: true }

it.each([
  ['an extra element', set, [1, 2, 3], [extra(1)], ['2 3', '1 ✗']],
  ['a missing element', set, [1, 2], [lacks(3)], ['1 2', '✗']],
  ['a missing sibling beside one other', siblings, [1], [lacks(3)], ['1', '✗']],
  ['two extra siblings', siblings, [1, 2, 3], [extra(2), extra(3)], ['1', '2 ✗', '3 ✗']],
  ['a missing sibling', siblings, [1, 2], [lacks(3)], ['1', '2', '✗']],
  ['a value that lost', { model: 'register-store' }, [1], [lacks(3)], ['1 ✗']],
  ['an empty cell', set, [], [lacks(3)], ['✗']],
])('puts no cross beside a correct value, with %s', (_, table, values, errors, expected) => {
  const cell = { entries: values.map(entry), errors } as HistoryCell
  const lines = formatCell(cell, { ...table, cellKind: 'entries' } as History, unicodeSymbols)
  expect(lines.map(({ text }) => text)).toEqual(expected)
})
