import { describe, expect, it } from 'vitest'
import { findBusiestWindow } from '../../../../exercises/1-naive-broadcast/5-partition-healing/checks/busiest-window.ts'

const samplesAt = (...times: number[]) => times.map((at) => ({ at, amount: 1 }))

describe('findBusiestWindow', () => {
  it('excludes an item at the end of the window', () => {
    expect(findBusiestWindow(samplesAt(0, 500, 1000), 1000)).toEqual({ from: 0, total: 2, items: 2 })
    expect(findBusiestWindow(samplesAt(0, 500, 999), 1000)).toEqual({ from: 0, total: 3, items: 3 })
  })

  it('can start at any item', () => {
    expect(findBusiestWindow(samplesAt(0, 900, 1000, 1100, 1800), 1000)).toEqual({
      from: 900,
      total: 4,
      items: 4,
    })
  })

  it('maximizes the total amount rather than the item count', () => {
    const items = [...samplesAt(0, 1, 2), { at: 5000, amount: 10 }]
    expect(findBusiestWindow(items, 1000)).toEqual({ from: 5000, total: 10, items: 1 })
  })

  it('prefers the earliest window in a tie', () => {
    expect(findBusiestWindow(samplesAt(100, 5000), 1000).from).toBe(100)
  })

  it('returns an empty window for no items', () => {
    expect(findBusiestWindow([], 1000)).toEqual({ from: 0, total: 0, items: 0 })
  })
})
