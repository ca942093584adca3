import { describe, expect, it } from 'vitest'
import {
  findPercentile,
  getWrites,
} from '../../../../exercises/4-epidemic-crdts/5-kv-benchmark/grader/checks.ts'
import {
  isStale,
  measureConvergence,
  measureStore,
} from '../../../../exercises/4-epidemic-crdts/5-kv-benchmark/grader/debrief.ts'
import grader from '../../../../exercises/4-epidemic-crdts/5-kv-benchmark/grader/grader.ts'
import {
  type DebriefFault,
  planFixedLoad,
} from '../../../../exercises/4-epidemic-crdts/5-kv-benchmark/grader/scenarios.ts'
import { createRng } from '../../../../lib/simulator/random.ts'
import type { Plan } from '../../../../lib/simulator/trace/plan.ts'
import solution from '../../../../solutions/4-epidemic-crdts/5-kv-benchmark/solution.ts'
import { measureDebrief } from '../../../support/debrief.ts'
import {
  createKvStore,
  isolateN3,
  type KvStoreOverrides,
  readKey,
  runKvStore,
  write,
} from '../../../support/kv-store.ts'

it('measures one message per peer and one hop for a store that sends each write once', async () => {
  const { table } = await measureDebrief(grader, createKvStore())
  for (const [nodes, , , , maxMs, messages, , stale] of table.rows.slice(0, 3)) {
    expect(maxMs).toBeLessThanOrEqual(20)
    expect([messages, stale]).toEqual([Number(nodes) - 1, 0])
  }
})

it('quotes the percentiles that the program reported', async () => {
  const overrideReport = () => ({ convergence_ms: { p50: 12, p95: 34, max: 56 } })
  const { summary } = await measureDebrief(grader, createKvStore({ overrideReport }))
  expect(summary).toContain('reported a median of 12 ms and a p95 of 34 ms')
})

it('shows that gossip converges more slowly under faults, with more stale reads', async () => {
  const { table } = await measureDebrief(grader, solution)
  const [normal = [], , , loss = [], partition = []] = table.rows as number[][]
  expect(table.columns.slice(2, 5).map(({ heading }) => heading)).toEqual(['median', 'p95', 'max'])
  expect(loss[2]).toBeGreaterThan(Number(normal[2]))
  expect(partition[2]).toBeGreaterThan(Number(loss[2]))
  expect(partition[7]).toBeGreaterThan(Number(normal[7]))
})

it('gives every row the same requests at the same times, and the same duration', () => {
  const describeLoad = (size: number, fault: DebriefFault, seed: number) => {
    const { operations, until } = planFixedLoad(createRng(seed, 'load'), size, fault)
    return { until, requests: operations.map(({ at, body }) => ({ at, body })) }
  }
  expect(describeLoad(25, 'none', 7)).toEqual(describeLoad(5, 'none', 7))
  expect(describeLoad(10, 'partition', 7)).toEqual(describeLoad(5, 'none', 7))
  expect(describeLoad(5, 'none', 8)).not.toEqual(describeLoad(5, 'none', 7))
})

const measure = (overrides: KvStoreOverrides, operations: Plan['operations'], plan: Partial<Plan> = {}) => {
  const run = runKvStore(overrides, operations, plan)
  return getWrites(run).map((write) => measureConvergence(run, write))
}

describe('a write', () => {
  it('converges when the last node has it', () => {
    expect(measure({}, [write(100, 'n1', 'x', 1)])).toEqual([10])
    expect(
      measure({}, [write(100, 'n1', 'x', 1)], { links: { 'n1>n3': { kind: 'constant', ms: 70 } } }),
    ).toEqual([70])
  })

  it('converges when the nodes that missed it have a later write', () => {
    const operations = [write(1000, 'n1', 'x', 1), write(3000, 'n1', 'x', 2)]
    expect(measure({}, operations, { faults: isolateN3(500, 2000) })).toEqual([2010, 10])
  })

  it('converges when all nodes have the final value, even from an earlier write', () => {
    const firstWins = { wins: () => false }
    const operations = [write(1000, 'n3', 'x', 1), write(1005, 'n1', 'x', 2)]
    const smallestWins = {
      wins: (incoming: { value: unknown }, current: { value: unknown }) =>
        Number(incoming.value) < Number(current.value),
    }
    expect(measure(smallestWins, operations)).toEqual([10, 5])
    expect(measure(firstWins, operations)).toEqual([10, Infinity])
  })

  it('does not converge if a node misses it and no write follows', () => {
    expect(measure({}, [write(1000, 'n1', 'x', 1)], { faults: isolateN3(500, 2000) })).toEqual([Infinity])
  })

  it('is not superseded by a write to another key', () => {
    const operations = [write(1000, 'n1', 'x', 1), write(3000, 'n1', 'y', 2)]
    expect(measure({}, operations, { faults: isolateN3(500, 2000) })).toEqual([Infinity, 10])
  })
})

const getStaleReadTimes = (operations: Plan['operations']) => {
  const run = runKvStore({}, operations)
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

describe('measureStore', () => {
  it('averages the cost of the whole run over its writes', () => {
    const operations = [write(100, 'n1', 'x', 1), write(200, 'n2', 'y', 2), readKey(205, 'n3', 'y')]
    const run = runKvStore({ acksGossip: true }, operations)
    const bytes = run.messages().reduce((sum, { event: { src, dest, body } }) => {
      return sum + JSON.stringify({ src, dest, body }).length
    }, 0)
    expect(measureStore([run])).toEqual({
      medianMs: 10,
      p95Ms: 10,
      maxMs: 10,
      // One message and one ack for each of two peers.
      msgsPerWrite: 4,
      bytesPerWrite: bytes / 2,
      staleFraction: 1,
    })
  })

  it('counts a write that never converged in the tail', () => {
    const operations = [write(100, 'n1', 'x', 1), write(1000, 'n1', 'y', 2)]
    const run = runKvStore({}, operations, { faults: isolateN3(500, 2000) })
    expect(measureStore([run])).toMatchObject({ medianMs: 10, maxMs: null })
  })

  it('reports no convergence times if no write converged', () => {
    const run = runKvStore({}, [write(1000, 'n1', 'x', 1)], { faults: isolateN3(500, 2000) })
    expect(measureStore([run])).toMatchObject({ medianMs: null })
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
