import { expect, it } from 'vitest'
import { poissonInterval, studentInterval } from '../../../lib/theory/statistics/mean-interval.ts'

it.each([
  [5, 2.776],
  [8, 2.365],
  [31, 2.042],
])("uses the tabulated critical value of Student's t for %i samples", (count, critical) => {
  // The mean and its standard error are both 1.
  const { low, high } = studentInterval([count, ...Array(count - 1).fill(0)])
  expect(high - 1).toBeCloseTo(critical, 2)
  expect(1 - low).toBeCloseTo(critical, 2)
})

it.each([
  [0, 0, 3.689],
  [1, 0.025, 5.572],
  [10, 4.795, 18.39],
])('approximates the exact Poisson interval for a count of %i', (count, low, high) => {
  expect(poissonInterval(count)).toEqual({ low: expect.closeTo(low, 1), high: expect.closeTo(high, 1) })
})
