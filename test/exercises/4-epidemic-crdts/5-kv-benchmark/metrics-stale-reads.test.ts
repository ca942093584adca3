import { describe, expect, it } from 'vitest'
import { isStale } from '../../../../exercises/4-epidemic-crdts/5-kv-benchmark/debrief.ts'
import type { Plan } from '../../../../lib/simulator/trace/plan.ts'
import { buildStorePlan, createKvStore, readKey, write } from '../../../support/kv-store.ts'
import { simulateProgram } from '../../../support/run.ts'

const getStaleReadTimes = (operations: Plan['operations']) => {
  const run = simulateProgram(createKvStore(), buildStorePlan(operations))
  return run
    .requests('bench_read')
    .filter((read) => isStale(run, read))
    .map(({ invokedAt }) => invokedAt)
}

describe('a read', () => {
  it('is stale if it returns a value older than the last acknowledged write', () => {
    const writes = [write(100, 'n1', 'x', 1), write(200, 'n1', 'x', 2)]
    expect(getStaleReadTimes([...writes, readKey(205, 'n2', 'x'), readKey(215, 'n2', 'x')])).toEqual([205])
  })

  it('is stale if it returns no value after an acknowledged write', () => {
    expect(getStaleReadTimes([write(100, 'n1', 'x', 1), readKey(105, 'n2', 'x')])).toEqual([105])
  })

  it('is not stale before any write to its key is acknowledged', () => {
    expect(
      getStaleReadTimes([readKey(50, 'n2', 'x'), write(100, 'n1', 'x', 1), readKey(105, 'n2', 'y')]),
    ).toEqual([])
  })

  it('is not stale if it returns either of two simultaneous writes', () => {
    const writes = [write(100, 'n1', 'x', 1), write(100, 'n2', 'x', 2)]
    expect(getStaleReadTimes([...writes, readKey(101, 'n1', 'x'), readKey(101, 'n2', 'x')])).toEqual([])
  })
})
