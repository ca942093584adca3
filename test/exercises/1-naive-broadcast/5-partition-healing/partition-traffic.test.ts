import { describe, expect, it } from 'vitest'
import { checkPartitionTraffic } from '../../../../exercises/1-naive-broadcast/5-partition-healing/checks/partition-traffic.ts'
import type { ProgramMain } from '../../../support/in-process-program.ts'
import { createRetryingProgram, runPartitioned } from '../../../support/partitioned.ts'
import { broadcast, workload } from '../../../support/run.ts'

/** Simultaneous broadcasts at n1. The partition heals at 6 s. */
const createBurst = (count: number, at = 2000) =>
  Array.from({ length: count }, (_, index) => broadcast(at, 'n1', 9000 + index, `c${index + 1}`))

const check = (main: ProgramMain, operations = createBurst(11)) =>
  checkPartitionTraffic(runPartitioned(main, { operations }), workload, { limit: 10, settleMs: 2000 })

describe('checkPartitionTraffic', () => {
  it('accepts traffic at the limit', () => {
    expect(check(createRetryingProgram(1000), createBurst(10))).toEqual({ kind: 'holds' })
  })

  it("doesn't apply while writes keep arriving", () => {
    const operations = [...createBurst(11), broadcast(3500, 'n1', 1, 'c20'), broadcast(5000, 'n1', 2, 'c21')]
    expect(check(createRetryingProgram(1000), operations)).toEqual({ kind: 'holds' })
  })

  it('ignores traffic after the heal', () => {
    expect(check(createRetryingProgram(1000), createBurst(11, 7000))).toEqual({ kind: 'holds' })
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
