import { expect, it } from 'vitest'
import { findBusiestWindow } from '../../../../exercises/1-naive-broadcast/5-partition-healing/checks.ts'

const sentAt = (times: number[]) => times.map((at) => ({ event: { at } }))

it.each([
  ['excludes a message at the end of the window', [0, 500, 1000], [0, 500]],
  ['includes a message just before the end', [0, 500, 999], [0, 500, 999]],
  ['can start at any message', [0, 900, 1000, 1100, 1800], [900, 1000, 1100, 1800]],
  ['prefers the earliest window in a tie', [100, 5000], [100]],
  ['returns an empty window for no messages', [], []],
])('findBusiestWindow %s', (_, times, busiest) => {
  expect(findBusiestWindow(sentAt(times), 1000)).toEqual(sentAt(busiest))
})
