import { describe, expect, it } from 'vitest'
import grader from '../../../../exercises/4-epidemic-crdts/5-kv-benchmark/grader/grader.ts'
import { createKvStore } from '../../../support/kv-store.ts'
import { simulateProgram } from '../../../support/run.ts'
import { buildScenarioPlan, findFailedChecks } from '../../../support/task-grading.ts'

const buildPlan = (name: string) => buildScenarioPlan(grader, name, 1001)

it('accepts a store without retries on a reliable network, but not after a partition', () => {
  const sendsOnce = createKvStore()
  expect(findFailedChecks(grader, simulateProgram(sendsOnce, buildPlan('replicas-5')))).toEqual([])
  expect(findFailedChecks(grader, simulateProgram(sendsOnce, buildPlan('replicas-5-partition')))).toContain(
    'convergence',
  )
})

it('rejects a store that reports no traffic instead of measuring it', () => {
  const store = createKvStore({ overrideReport: () => ({ total_gossip_msgs: 0, msgs_per_write: 0 }) })
  expect(findFailedChecks(grader, simulateProgram(store, buildPlan('replicas-5')))).toEqual(['metrics'])
})

const { nodes, operations } = buildScenarioPlan(grader, 'replicas-10')
const writes = operations.filter(({ body }) => body.type === 'bench_write')

describe("the benchmark's load", () => {
  it('spreads its writes evenly', () => {
    expect(writes.map(({ at }) => Math.floor((at - 300) / 110))).toEqual([...Array(20).keys()])
  })

  it('writes unique values to every key, and leaves a node without writes', () => {
    expect(new Set(writes.map(({ body }) => body.value)).size).toBe(20)
    expect(new Set(writes.map(({ body }) => body.key)).size).toBe(4)
    expect(new Set(writes.map(({ node }) => node)).size).toBeLessThan(nodes.length)
  })

  it('starts after every node has reported once', () => {
    const early = operations.filter(({ at }) => at < 300)
    expect(early).toMatchObject(nodes.map((node) => ({ node, body: { type: 'bench_report' } })))
  })
})
