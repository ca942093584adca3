import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { isClient, valueKey } from '../../../lib/simulator/protocol/message.ts'

it.each(['c0', 'c1', 'c12'])('%s is a client', (id) => {
  expect(isClient(id)).toBe(true)
})

it.each(['n1', 'c', 'c1x', 'xc1', 'C1', '', 'client', 'c-1', 'c1\n'])('%j is not a client', (id) => {
  expect(isClient(id)).toBe(false)
})

it('valueKey is equal exactly when the values are equal', async () => {
  const value = fc.oneof(fc.string(), fc.integer(), fc.constantFrom('1', 1, '', 0, 'null', '__proto__'))
  await fc.assert(
    fc.property(value, value, (a, b) => {
      expect(valueKey(a) === valueKey(b)).toBe(a === b)
    }),
    { numRuns: 500 },
  )
})
