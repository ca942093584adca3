import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { computeSingleSenderMiss, findSingleSenderFanout } from '../../lib/theory/independent-fanout.ts'

describe('the one-sender bound', () => {
  it.each([
    [25, 0.99, 5, 15],
    [5, 0.99, 5, 3],
    [10, 0.99, 5, 6],
    [25, 0.99, 10, 9],
    // Edge cases.
    [1, 0.99, 5, 0],
    [1, 1, 5, 0],
    [2, 0.5, 1, 1],
    [25, 0, 5, 1],
    [25, 1, 5, 24],
    [25, 1, 1000, 24],
    [25, 5e-324, 1, 1],
    [3, 1 - 2 ** -53, 53, 2],
  ])('with %i nodes, target %f and %i rounds needs fanout %i', (nodes, target, rounds, fanout) => {
    expect(findSingleSenderFanout({ nodes, rounds }, target)).toBe(fanout)
  })

  it.each([
    [6, 0.936, 3, 3],
    [11, 0.91, 2, 7],
    [11, 0.271, 3, 1],
    [3, 0.875, 3, 1],
  ])('accepts an exact tie: %i nodes, target %f, %i rounds', (nodes, target, rounds, fanout) => {
    expect(findSingleSenderFanout({ nodes, rounds }, target)).toBe(fanout)
    expect(findSingleSenderFanout({ nodes, rounds }, target + 1e-15)).toBe(fanout + 1)
  })

  it('computes the miss probability', () => {
    expect(computeSingleSenderMiss({ nodes: 25, rounds: 5 }, 15)).toBeCloseTo(0.007416, 6)
  })

  it('finds the smallest sufficient fanout, within rounding error', async () => {
    const nodes = fc.integer({ min: 2, max: 80 })
    const rounds = fc.integer({ min: 1, max: 8 })
    const target = fc.double({ min: 0.001, max: 0.999, noNaN: true })
    await fc.assert(
      fc.property(nodes, rounds, target, (nodes, rounds, target) => {
        const fanout = findSingleSenderFanout({ nodes, rounds }, target)
        expect(computeSingleSenderMiss({ nodes, rounds }, fanout)).toBeLessThanOrEqual(1 - target + 1e-14)
        if (fanout > 1)
          expect(computeSingleSenderMiss({ nodes, rounds }, fanout - 1)).toBeGreaterThan(1 - target - 1e-14)
      }),
      { numRuns: 300 },
    )
  })
})
