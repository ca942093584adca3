import { expect, it } from 'vitest'
import { estimateMetrics } from '../../../lib/demos/compare/estimates.ts'

function estimate(samples: number[], published: string | null, population?: number) {
  const runs = samples.map((sample) => [sample])
  return estimateMetrics([{ id: 'metric', ...(population && { population }) }], runs, [published])[0]
}

it('gives a count of zero an upper bound', () => {
  expect(estimate(Array(8).fill(0), '0.0000040', 1000)).toMatchObject({
    mean: 0,
    low: 0,
    high: expect.closeTo(3.69 / 8000, 5),
    differs: false,
  })
})

it('keeps the wider interval if all the misses are in one run', () => {
  const clustered = estimate([0.04, 0, 0, 0, 0, 0, 0, 0], null, 1000)
  const even = estimate(Array(8).fill(0.005), null, 1000)
  expect(clustered?.low).toBe(0)
  expect(clustered?.high).toBeGreaterThan(2 * Number(even?.high))
})

it.each([
  ['1.7', false],
  ['1.70', true],
  ['1.8', true],
  [null, false],
])('allows for the rounding of a published %s', (published, differs) => {
  expect(estimate([1.73, 1.74, 1.74, 1.74, 1.745], published)).toMatchObject({ differs })
})
