import { describe, expect, it } from 'vitest'
import { pickNextHint } from '../../../lib/course/track/next-hint.ts'

const hints = [
  { level: 1, checks: [], text: '' },
  { level: 2, checks: ['reads', 'silence'], text: '' },
  { level: 3, checks: ['reads'], text: '' },
  { level: 4, checks: ['edges'], text: '' },
]
const levels = (seen: number[], ...failed: string[]) =>
  pickNextHint(
    hints,
    seen,
    failed.map((id) => ({ id })),
  )?.level

describe('the next hint', () => {
  it('is the first that was not seen, where nothing has failed', () => {
    expect(levels([])).toBe(1)
    expect(levels([1, 3])).toBe(2)
  })

  it('is about what failed, the first check before the others', () => {
    expect(levels([], 'edges', 'reads')).toBe(4)
    expect(levels([4], 'edges', 'reads')).toBe(2)
    expect(levels([4, 2], 'edges', 'reads')).toBe(3)
    expect(levels([4, 2, 3], 'edges', 'reads')).toBe(1)
  })

  it('is the last once all have been seen, or the last about what failed', () => {
    expect(levels([1, 2, 3, 4])).toBe(4)
    expect(levels([1, 2, 3, 4], 'reads')).toBe(3)
  })
})
