import { describe, expect, it } from 'vitest'
import { explainOrder } from '../../../../exercises/4-epidemic-crdts/3-lww-kv/grader/checks.ts'
import type { Entry } from '../../../../exercises/4-epidemic-crdts/3-lww-kv/grader/model.ts'
import { compareEntries } from '../../../../lib/rules/checks/store/write-order.ts'

const entry = (ts: number, node: string, value = 0): Entry => ({ value, ts, node })

describe('entry order', () => {
  it('compares timestamps, then node IDs, and ignores values', () => {
    const ascending = [entry(1, 'n9', 9), entry(2, 'n1', 8), entry(2, 'n2', 7), entry(2.0000005, 'n1', 6)]
    expect([...ascending].reverse().sort(compareEntries)).toEqual(ascending)
    expect(compareEntries(entry(1, 'n1', 1), entry(1, 'n1', 2))).toBe(0)
  })

  it('cites the deciding field in its explanation', () => {
    expect(explainOrder(entry(8, 'n1'), entry(7, 'n1'))).toMatch(/8.*7/)
    expect(explainOrder(entry(2, 'n9'), entry(2, 'n1'))).toMatch(/n9.*n1/)
    expect(explainOrder(entry(2, 'n1'), entry(2, 'n1', 1))).not.toMatch(/\d/)
  })
})
