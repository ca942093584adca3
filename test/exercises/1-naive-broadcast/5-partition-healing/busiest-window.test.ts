import { expect, it } from 'vitest'
import { findBusiestWindow } from '../../../../exercises/1-naive-broadcast/5-partition-healing/checks/busiest-window.ts'

const samplesAt = (...times: number[]) => times.map((at) => ({ at, amount: 1 }))

it.each([
  ['excludes an item at the end of the window', samplesAt(0, 500, 1000), { from: 0, total: 2, items: 2 }],
  ['includes an item just before the end', samplesAt(0, 500, 999), { from: 0, total: 3, items: 3 }],
  ['can start at any item', samplesAt(0, 900, 1000, 1100, 1800), { from: 900, total: 4, items: 4 }],
  [
    'maximizes the total amount rather than the item count',
    [...samplesAt(0, 1, 2), { at: 5000, amount: 10 }],
    { from: 5000, total: 10, items: 1 },
  ],
  ['prefers the earliest window in a tie', samplesAt(100, 5000), { from: 100, total: 1, items: 1 }],
  ['returns an empty window for no items', [], { from: 0, total: 0, items: 0 }],
])('findBusiestWindow %s', (_, items, window) => {
  expect(findBusiestWindow(items, 1000)).toEqual(window)
})
