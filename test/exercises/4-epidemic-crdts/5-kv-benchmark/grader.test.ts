import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { faults, sizes } from '../../../../exercises/4-epidemic-crdts/5-kv-benchmark/bounds.ts'
import grader from '../../../../exercises/4-epidemic-crdts/5-kv-benchmark/grader.ts'
import { measuredRuns } from '../../../../exercises/4-epidemic-crdts/5-kv-benchmark/scenarios.ts'
import { measureStore } from '../../../../lib/simulator/trace/store-metrics.ts'
import lossy from '../../../../solutions/4-epidemic-crdts/5-kv-benchmark/mistakes/never-converges.ts'
import solution from '../../../../solutions/4-epidemic-crdts/5-kv-benchmark/solution.ts'
import { storeRequests } from '../../../support/kv-store.ts'
import { simulateProgram } from '../../../support/run.ts'
import { buildScenarioPlan, findFailedChecks } from '../../../support/task-grading.ts'

const plan = (name: string) => buildScenarioPlan(grader, name, 1001)
const loads = measuredRuns.map(({ scenario }) => scenario)

describe('the load', () => {
  it('is one for each size and fault', () => {
    expect(new Set(loads).size).toBe(sizes.length * faults.length)
  })

  it.each(loads)('has as many writes as the text says, and one node that takes none: %s', (name) => {
    const { nodes, operations } = plan(name)
    const writes = operations.filter(({ body }) => body.type === storeRequests.write)
    expect(writes).toHaveLength({ 5: 15, 10: 20, 25: 35 }[nodes.length] ?? -1)
    expect(new Set(writes.map(({ node }) => node)).size).toBeLessThan(nodes.length)
    expect(new Set(writes.map(({ body }) => body.value)).size).toBe(writes.length)
    expect(new Set(writes.map(({ body }) => body.key)).size).toBe(4)
    expect(Math.min(...writes.map(({ at }) => at))).toBeGreaterThanOrEqual(300)
    expect(Math.max(...writes.map(({ at }) => at))).toBeLessThan(2500)
  })

  it('is cut in two for as long as the text says', () => {
    const [cut] = plan('replicas-5-partition').faults
    if (cut?.kind !== 'partition') throw new Error('no partition')
    const text = readFileSync('exercises/4-epidemic-crdts/5-kv-benchmark/task.md', 'utf8')
    expect(text.replace(/\s+/g, ' ')).toContain(`with a partition of ${(cut.to - cut.from) / 1000} s`)
  })

  it.each(loads)('asks every node four times for its report: %s', (name) => {
    const { nodes, operations } = plan(name)
    const reports = operations.filter(({ body }) => body.type === 'bench_report')
    for (const node of nodes) expect(reports.filter((one) => one.node === node)).toHaveLength(4)
  })
})

describe('a store', () => {
  it('that tells each write once agrees where nothing is lost, and not where a partition stands', () => {
    expect(findFailedChecks(grader, simulateProgram(lossy, plan('replicas-5')))).toEqual([])
    expect(findFailedChecks(grader, simulateProgram(lossy, plan('replicas-5-partition')))).toContain(
      'converges',
    )
  })

  it('that tells each write once costs one message for each other node, and takes one hop', () => {
    for (const replicas of sizes) {
      const measures = measureStore(simulateProgram(lossy, plan(`replicas-${replicas}`)).index, storeRequests)
      expect(measures).toMatchObject({ msgsPerWrite: replicas - 1, unconverged: 0 })
      expect(measures.convergenceMs?.max).toBeLessThanOrEqual(20)
    }
  })

  it('that repairs what was lost converges everywhere, later where the network is worse', () => {
    const median = (fault: string) => {
      const { unconverged, convergenceMs } = measureStore(
        simulateProgram(solution, plan(`replicas-25${fault}`)).index,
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
