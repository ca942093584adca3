import { describe, expect, it } from 'vitest'
import { countEdges } from '../../../lib/rules/checks/network/edges.ts'
import { partition } from '../../../lib/rules/scenarios/partitions.ts'
import {
  fullMeshTopology,
  gridTopology,
  lineTopology,
  ringTopology,
} from '../../../lib/rules/scenarios/topologies.ts'
import type { Plan } from '../../../lib/simulator/trace/plan.ts'
import { broadcast, createPlan, read } from '../../support/run.ts'
import { listShrinkCandidates } from '../../support/shrink-candidates.ts'

const complexPlan = createPlan({
  topology: gridTopology(3),
  operations: [
    broadcast(100, 'n1', 1),
    broadcast(200, 'n5', 2, 'c2'),
    read(300, 'n9', 'c3'),
    read(300, 'n1', 'c4'),
  ],
  latency: { kind: 'uniform', min: 1, max: 9 },
  loss: 0.1,
  duplicate: 0.1,
  faults: [
    partition('split', 100, 200, [{ from: ['n1', 'n2'], to: ['n8', 'n9'] }]),
    { kind: 'crash', node: 'n5', at: 300 },
    { kind: 'loss', from: 0, to: 100, probability: 0.5 },
  ],
})

function getDimensions(plan: Plan): number[] {
  const networkFaults = [plan.loss, plan.duplicate, plan.reorder].filter(
    (probability) => probability !== undefined,
  ).length
  const jitter = plan.latency.kind === 'constant' ? 0 : 1
  return [plan.nodes.length, plan.operations.length, plan.faults.length, networkFaults, jitter]
}

describe('every shrink candidate', () => {
  const candidates = listShrinkCandidates(complexPlan)

  it('is smaller in some dimension and larger in none', () => {
    const before = getDimensions(complexPlan)
    for (const plan of candidates) {
      const after = getDimensions(plan)
      expect(after.every((amount, index) => amount <= (before[index] as number))).toBe(true)
      expect(after).not.toEqual(before)
    }
  })

  it('does not refer to removed nodes', () => {
    for (const { nodes, topology = {}, operations, faults } of candidates) {
      const referenced = [
        ...Object.keys(topology),
        ...Object.values(topology).flat(),
        ...operations.map(({ node }) => node),
        ...faults.flatMap((fault) => ('node' in fault ? [fault.node] : [])),
        ...faults.flatMap((fault) =>
          'links' in fault ? fault.links.flatMap(({ from, to }) => [...from, ...to]) : [],
        ),
      ]
      expect(referenced.filter((node) => !nodes.includes(node))).toEqual([])
    }
  })

  it('has a connected, symmetric topology', () => {
    for (const { nodes, topology = {} } of candidates) {
      const reached = new Set(nodes.slice(0, 1))
      for (const node of reached) for (const neighbor of topology[node] ?? []) reached.add(neighbor)
      expect(reached.size).toBe(nodes.length)
      for (const node of nodes)
        for (const neighbor of topology[node] ?? []) expect(topology[neighbor]).toContain(node)
    }
  })

  it('has at least one request', () => {
    expect(candidates.every(({ operations }) => operations.length > 0)).toBe(true)
  })

  it('leaves the original plan unchanged', () => {
    const before = JSON.stringify(complexPlan)
    listShrinkCandidates(complexPlan)
    expect(JSON.stringify(complexPlan)).toBe(before)
  })
})

describe('the shrink candidates', () => {
  it.each([
    ['ring', ringTopology(6), [5, 5]],
    ['line', lineTopology(5), [4, 3]],
    ['full mesh', fullMeshTopology(5), [4, 6]],
  ])('of a %s include a smaller one', (_, topology, nodesAndEdges) => {
    const candidates = listShrinkCandidates(createPlan({ topology, operations: [broadcast(0, 'n1', 1)] }))
    expect(candidates.map((plan) => [plan.nodes.length, countEdges(plan)])).toContainEqual(nodesAndEdges)
  })

  it('include plans without each fault, and with a simpler network', () => {
    const candidates = listShrinkCandidates(complexPlan)
    expect(candidates.filter(({ faults, nodes }) => faults.length === 2 && nodes.length === 9)).toHaveLength(
      3,
    )
    expect(candidates.some(({ loss, duplicate }) => loss === undefined && duplicate === undefined)).toBe(true)
    expect(candidates.some(({ latency }) => latency.kind === 'constant')).toBe(true)
  })
})

it('cannot shrink a single request to a single node', () => {
  const minimal = createPlan({ topology: { n1: [] }, operations: [broadcast(0, 'n1', 1)] })
  expect(listShrinkCandidates(minimal)).toEqual([])
})

it('starts the convergence deadline earlier when the last fault is removed', () => {
  const pause = (from: number) => ({ kind: 'pause' as const, node: 'n1', from, to: from + 1000 })
  const plan = createPlan({
    operations: [broadcast(100, 'n1', 1)],
    faults: [pause(0), pause(4000)],
    faultFreeAt: 5000,
  })
  const deadlines = listShrinkCandidates(plan)
    .filter(({ faults }) => faults.length === 1)
    .map(({ faults, faultFreeAt }) => ({ faults, faultFreeAt }))
  expect(deadlines).toContainEqual({ faults: [pause(0)], faultFreeAt: 1000 })
  expect(deadlines).toContainEqual({ faults: [pause(4000)], faultFreeAt: 5000 })
})
