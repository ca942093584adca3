import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { editDistance } from '../../../lib/course/track/closest-matches.ts'

describe('editDistance', () => {
  it.each([
    ['gossip', 'gossip', 0],
    ['gosip', 'gossip', 1],
    ['gossiip', 'gossip', 1],
    ['gozsip', 'gossip', 1],
    ['gosspi', 'gossip', 1],
    ['kitten', 'sitting', 3],
    ['', 'abc', 3],
  ])('from "%s" to "%s" is %i', (a, b, distance) => {
    expect(editDistance(a, b)).toBe(distance)
  })

  it('gives up on a string that is too long to be a name', () => {
    expect(editDistance('x'.repeat(2000), 'gossip')).toBe(Infinity)
  })

  it('is symmetric and at most the length of the longer string', async () => {
    const word = fc.string({ unit: fc.constantFrom('a', 'b', 'c'), maxLength: 8 })
    await fc.assert(
      fc.property(word, word, (a, b) => {
        expect(editDistance(a, b)).toBe(editDistance(b, a))
        expect(editDistance(a, b)).toBeLessThanOrEqual(Math.max(a.length, b.length))
      }),
    )
  })
})
