import { describe, expect, it } from 'vitest'
import { createRng } from '../../lib/simulator/random.ts'
import { hoeffdingBound } from '../support/hoeffding.ts'

const sample = (seed: number, name: string, count = 20) => {
  const random = createRng(seed, name)
  return Array.from({ length: count }, () => random())
}

describe('createRng', () => {
  it('is deterministic for a given seed and name', () => {
    expect(sample(7, 'node n1')).toEqual(sample(7, 'node n1'))
  })

  it.each<[string, number, string]>([
    ['seed', 8, 'node n1'],
    ['name', 7, 'node n2'],
    ['name suffix', 7, 'node n11'],
    ['seed suffix', 70, 'node n1'],
  ])('produces a different stream for a different %s', (_, seed, name) => {
    const others = new Set(sample(seed, name))
    expect(sample(7, 'node n1').filter((draw) => others.has(draw))).toEqual([])
  })

  it('returns numbers in [0, 1)', () => {
    expect(sample(1, 'range', 5000).every((draw) => draw >= 0 && draw < 1)).toBe(true)
  })

  it.each([1, 2, 3])('has a mean of 0.5 (seed %i)', (seed) => {
    const count = 20_000
    const mean = sample(seed, 'mean', count).reduce((sum, draw) => sum + draw, 0) / count
    expect(Math.abs(mean - 0.5)).toBeLessThan(hoeffdingBound(count, 1))
  })

  it('produces uniform first values across consecutive seeds', () => {
    const count = 5000
    const firstValues = Array.from({ length: count }, (_, seed) => createRng(seed, 'link n1>n2')())
    const low = firstValues.filter((draw) => draw < 0.25).length / count
    expect(Math.abs(low - 0.25)).toBeLessThan(hoeffdingBound(count, 1))
  })
})
