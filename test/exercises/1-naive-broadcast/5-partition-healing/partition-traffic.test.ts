import { describe, expect, it } from 'vitest'
import { limitsPartitionTraffic } from '../../../../exercises/1-naive-broadcast/5-partition-healing/checks.ts'
import { applyRule } from '../../../../lib/grading/checks/finding.ts'
import type { ProgramMain } from '../../../support/in-process-program.ts'
import { createRetryingProgram, runPartitioned } from '../../../support/partitioned.ts'
import { broadcast } from '../../../support/run.ts'

/** Simultaneous broadcasts at n1. The partition heals at 6 s. */
const createBurst = (count: number, at = 2000) =>
  Array.from({ length: count }, (_, index) => broadcast(at, 'n1', 9000 + index, `c${index + 1}`))

const check = (main: ProgramMain, operations = createBurst(11)) =>
  applyRule(limitsPartitionTraffic, runPartitioned(main, { operations }))

describe('limitsPartitionTraffic', () => {
  const laterWrites = [broadcast(3500, 'n1', 1, 'c20'), broadcast(5000, 'n1', 2, 'c21')]

  it.each([
    ['at the limit', createBurst(10)],
    ['while writes keep arriving', [...createBurst(11), ...laterWrites]],
    ['after the heal', createBurst(11, 7000)],
  ])('accepts traffic %s', (_, operations) => {
    expect(check(createRetryingProgram(1000), operations)).toEqual({ kind: 'holds' })
  })

  it('rejects a separate retry for each of 11 pending values', () => {
    expect(check(createRetryingProgram(1000))).toMatchObject({
      reason: 'traffic-during-partition',
      at: 4000,
      expected: 10,
      actual: 11,
      steps: [{ at: 2000 }, { link: { from: 'n1', to: 'n2' } }],
    })
  })
})
