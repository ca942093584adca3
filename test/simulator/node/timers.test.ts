import { describe, expect, it } from 'vitest'
import type { Node, Timer } from '../../../lib/simulator/node/api.ts'
import { createNodeHarness, flushPromises } from '../../support/node-harness.ts'
import { throwing } from '../fixtures.ts'

/** Runs `main` for `durationMs` and returns the times at which it called `tick`. */
function getTickTimes(durationMs: number, main: (node: Node, tick: () => void) => void): number[] {
  const ticks: number[] = []
  const harness = createNodeHarness((node) => main(node, () => void ticks.push(node.now())))
  harness.advanceTime(durationMs)
  return ticks
}

describe('node.after', () => {
  it('fires once after the delay', () => {
    expect(getTickTimes(1000, (node, tick) => node.after(200, tick))).toEqual([200])
  })

  it('does not fire if canceled', () => {
    expect(getTickTimes(1000, (node, tick) => node.after(200, tick).cancel())).toEqual([])
  })

  it('can be canceled after firing', () => {
    const main = (node: Node, tick: () => void) => {
      const timer = node.after(100, tick)
      node.after(200, () => timer.cancel())
    }
    expect(getTickTimes(1000, main)).toEqual([100])
  })
})

describe('node.every', () => {
  it('fires repeatedly, starting after one interval', () => {
    expect(getTickTimes(350, (node, tick) => node.every(100, tick))).toEqual([100, 200, 300])
  })

  it('stops when canceled from outside', () => {
    const main = (node: Node, tick: () => void) => {
      const timer = node.every(100, tick)
      node.after(250, () => timer.cancel())
    }
    expect(getTickTimes(1000, main)).toEqual([100, 200])
  })

  it('stops when canceled within its own tick', () => {
    const main = (node: Node, tick: () => void) => {
      const timer: Timer = node.every(100, () => {
        tick()
        timer.cancel()
      })
    }
    expect(getTickTimes(1000, main)).toEqual([100])
  })

  it('may be canceled twice', () => {
    const main = (node: Node, tick: () => void) => {
      const timer = node.every(100, tick)
      timer.cancel()
      timer.cancel()
    }
    expect(getTickTimes(1000, main)).toEqual([])
  })

  it('reports a throw and stays on schedule', () => {
    const harness = createNodeHarness((node) => node.every(100, throwing(new Error('oops'))))
    harness.advanceTime(200)
    expect(harness.failures).toEqual([
      { during: 'node.every(100, …)', error: 'Error: oops' },
      { during: 'node.every(100, …)', error: 'Error: oops' },
    ])
  })
})

describe('a timer delay', () => {
  it.each<[string, unknown]>([
    ['0', 0],
    ['negative', -5],
    ['a fraction below 1', 0.3],
    ['NaN', Number.NaN],
    ['missing', undefined],
    ['null', null],
  ])('becomes 1 ms if it is %s', (_, ms) => {
    expect(getTickTimes(2, (node, tick) => node.every(ms as number, tick))).toEqual([1, 2])
  })

  it('can be a numeric string', () => {
    expect(getTickTimes(100, (node, tick) => node.after('40' as never, tick))).toEqual([40])
  })

  it('is clamped instead of overflowing', () => {
    expect(getTickTimes(1000, (node, tick) => node.after(Number.POSITIVE_INFINITY, tick))).toEqual([])
  })
})

describe('a timer callback', () => {
  it('must be a function', () => {
    expect(() => createNodeHarness((node) => node.after(5, 'soon' as never))).toThrow(
      /node\.after\(5, …\).*string/,
    )
  })

  it('ends the run when it throws', () => {
    const harness = createNodeHarness((node) => node.after(5, throwing(new RangeError('oops'))))
    harness.advanceTime(5)
    expect(harness.failures).toEqual([{ during: 'node.after(5, …)', error: 'RangeError: oops' }])
  })

  it('ends the run when its promise rejects', async () => {
    const harness = createNodeHarness((node) => node.after(5, () => Promise.reject(new RangeError('later'))))
    harness.advanceTime(5)
    await flushPromises()
    expect(harness.failures).toEqual([{ during: 'node.after(5, …)', error: 'RangeError: later' }])
  })
})
