import { describe, expect, it } from 'vitest'
import { findPercentile } from '../../../../exercises/4-epidemic-crdts/5-kv-benchmark/checks.ts'
import { measureStore } from '../../../../exercises/4-epidemic-crdts/5-kv-benchmark/debrief.ts'
import { buildStorePlan, createKvStore, isolateN3, readKey, write } from '../../../support/kv-store.ts'
import { simulateProgram } from '../../../support/run.ts'

describe('measureStore', () => {
  it('averages the cost of the whole run over its writes', () => {
    const operations = [write(100, 'n1', 'x', 1), write(200, 'n2', 'y', 2), readKey(205, 'n3', 'y')]
    const run = simulateProgram(createKvStore({ acksGossip: true }), buildStorePlan(operations))
    const bytes = run.messages().reduce((sum, { event: { src, dest, body } }) => {
      return sum + JSON.stringify({ src, dest, body }).length
    }, 0)
    expect(measureStore(run)).toEqual({
      nodes: 3,
      medianMs: 10,
      // One message and one ack for each of two peers.
      msgsPerWrite: 4,
      bytesPerWrite: bytes / 2,
      staleFraction: 1,
    })
  })

  it('reports no convergence times if no write converged', () => {
    const run = simulateProgram(
      createKvStore(),
      buildStorePlan([write(1000, 'n1', 'x', 1)], { faults: isolateN3(500, 2000) }),
    )
    expect(measureStore(run)).toMatchObject({ medianMs: null })
  })
})

describe('percentiles', () => {
  it('use the nearest-rank method', () => {
    const computePercentiles = (times: number[]) =>
      [50, 95, 100].map((percent) => findPercentile(times, percent))
    const countDownFrom = (max: number) => Array.from({ length: max }, (_, index) => max - index)
    expect(computePercentiles(countDownFrom(20))).toEqual([10, 19, 20])
    expect(computePercentiles(countDownFrom(21))).toEqual([11, 20, 21])
    expect(computePercentiles([7])).toEqual([7, 7, 7])
    expect(computePercentiles([])).toEqual([0, 0, 0])
  })
})
