import { describe, expect, it } from 'vitest'
import {
  areVectorsEqual,
  dominates,
  findMaximalVersions,
  formatVector,
  isVersionVector,
  mergeVectors,
  sumVector,
} from '../../../../lib/grading/checks/versions/version-vector.ts'

describe('a vector', () => {
  it('covers what has no larger entry, itself included', () => {
    expect(dominates({ c1: 2, c2: 1 }, { c1: 1 })).toBe(true)
    expect(dominates({ c1: 2 }, { c1: 2 })).toBe(true)
    expect(dominates({ c1: 2 }, {})).toBe(true)
  })

  it('does not cover what names another client, however large its own entries', () => {
    expect(dominates({ c1: 9 }, { c2: 1 })).toBe(false)
    expect(dominates({ c2: 1 }, { c1: 9 })).toBe(false)
  })

  it('is the same with a 0 as without', () => {
    expect(areVectorsEqual({ c1: 1, c2: 0 }, { c1: 1 })).toBe(true)
    expect(areVectorsEqual({ c1: 1 }, { c1: 2 })).toBe(false)
  })

  it('has no entries but its own', () => {
    expect(dominates({}, { constructor: 1 })).toBe(false)
  })

  it('is made of whole numbers', () => {
    expect([{}, { c1: 3 }].every(isVersionVector)).toBe(true)
    expect([null, [], 'c1', { c1: 1.5 }, { c1: -1 }, { c1: '1' }].some(isVersionVector)).toBe(false)
  })

  it('is told in the order of clients', () => {
    expect(formatVector({ c2: 1, c1: 3 })).toBe('{c1:3, c2:1}')
    expect(sumVector({ c2: 1, c1: 3 })).toBe(4)
  })
})

describe('of several', () => {
  const versions = [{ c1: 1 }, { c2: 1 }, { c1: 1, c2: 1 }, { c1: 2 }, { c1: 2 }].map((vc) => ({ vc }))

  it('the maximum has of each client the largest entry', () => {
    expect(mergeVectors(versions.map(({ vc }) => vc as { [client: string]: number }))).toEqual({
      c1: 2,
      c2: 1,
    })
    expect(mergeVectors([])).toEqual({})
  })

  it('those are maximal that no other one covers, equal ones all', () => {
    expect(findMaximalVersions(versions as { vc: { [client: string]: number } }[])).toEqual([
      { vc: { c1: 1, c2: 1 } },
      { vc: { c1: 2 } },
      { vc: { c1: 2 } },
    ])
  })
})
