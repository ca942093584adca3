import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { faults, sizes } from '../../../../exercises/4-epidemic-crdts/5-kv-benchmark/bounds.ts'
import grader from '../../../../exercises/4-epidemic-crdts/5-kv-benchmark/grader.ts'
import { measuredRuns } from '../../../../exercises/4-epidemic-crdts/5-kv-benchmark/scenarios.ts'
import { measureStore } from '../../../../lib/simulator/trace/store-metrics.ts'
import sendsOnce from '../../../../solutions/4-epidemic-crdts/5-kv-benchmark/mistakes/never-converges.ts'
import solution from '../../../../solutions/4-epidemic-crdts/5-kv-benchmark/solution.ts'
import { storeRequests } from '../../../support/kv-store.ts'
import { simulateProgram } from '../../../support/run.ts'
import { buildScenarioPlan, findFailedChecks } from '../../../support/task-grading.ts'

const buildPlan = (name: string) => buildScenarioPlan(grader, name, 1001)
const scenarioNames = measuredRuns.map(({ scenario }) => scenario)

describe('benchmark scenarios', () => {
  it('cover every combination of size and fault', () => {
    expect(new Set(scenarioNames).size).toBe(sizes.length * faults.length)
  })

  it.each(scenarioNames)('have the documented number of writes and a node without any: %s', (name) => {
    const { nodes, operations } = buildPlan(name)
    const writes = operations.filter(({ body }) => body.type === storeRequests.writeType)
    expect(writes).toHaveLength({ 5: 15, 10: 20, 25: 35 }[nodes.length] ?? -1)
    expect(new Set(writes.map(({ node }) => node)).size).toBeLessThan(nodes.length)
    expect(new Set(writes.map(({ body }) => body.value)).size).toBe(writes.length)
    expect(new Set(writes.map(({ body }) => body.key)).size).toBe(4)
    expect(Math.min(...writes.map(({ at }) => at))).toBeGreaterThanOrEqual(300)
    expect(Math.max(...writes.map(({ at }) => at))).toBeLessThan(2500)
  })

  it('partition the network for as long as task.md says', () => {
    const [partition] = buildPlan('replicas-5-partition').faults
    if (partition?.kind !== 'partition') throw new Error('no partition')
    const text = readFileSync('exercises/4-epidemic-crdts/5-kv-benchmark/task.md', 'utf8')
    expect(text.replace(/\s+/g, ' ')).toContain(
      `with a partition of ${(partition.to - partition.from) / 1000} s`,
    )
  })

  it.each(scenarioNames)('request four reports from every node: %s', (name) => {
    const { nodes, operations } = buildPlan(name)
    const reports = operations.filter(({ body }) => body.type === 'bench_report')
    for (const node of nodes) expect(reports.filter((report) => report.node === node)).toHaveLength(4)
  })
})

describe('a store', () => {
  it('without retries converges on a reliable network, but not after a partition', () => {
    expect(findFailedChecks(grader, simulateProgram(sendsOnce, buildPlan('replicas-5')))).toEqual([])
    expect(findFailedChecks(grader, simulateProgram(sendsOnce, buildPlan('replicas-5-partition')))).toContain(
      'converges',
    )
  })

  it('without retries needs one message per peer and one hop', () => {
    for (const replicas of sizes) {
      const metrics = measureStore(
        simulateProgram(sendsOnce, buildPlan(`replicas-${replicas}`)).index,
        storeRequests,
      )
      expect(metrics).toMatchObject({ msgsPerWrite: replicas - 1, unconverged: 0 })
      expect(metrics.convergenceMs?.max).toBeLessThanOrEqual(20)
    }
  })

  it('with anti-entropy always converges, but more slowly under faults', () => {
    const median = (fault: string) => {
      const { unconverged, convergenceMs } = measureStore(
        simulateProgram(solution, buildPlan(`replicas-25${fault}`)).index,
        storeRequests,
      )
      expect(unconverged).toBe(0)
      return convergenceMs?.p50 ?? 0
    }
    const [normal, loss, partition] = ['', '-loss', '-partition'].map(median)
    expect(loss).toBeGreaterThan(normal ?? 0)
    expect(partition).toBeGreaterThan(loss ?? 0)
  })
})
