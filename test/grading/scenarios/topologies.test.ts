import { describe, expect, it } from 'vitest'
import { countEdges } from '../../../lib/grading/checks/network/edges.ts'
import {
  fullMeshTopology,
  gridTopology,
  lineTopology,
  nodeIds,
  ringTopology,
  starTopology,
} from '../../../lib/grading/scenarios/topologies.ts'
import type { Topology } from '../../../lib/simulator/trace/plan.ts'
import { createPlan } from '../../support/run.ts'

describe.each<
  [string, (size: number) => Topology, (size: number) => { nodes: number; edges: number }, number[]]
>([
  ['line', lineTopology, (n) => ({ nodes: n, edges: n - 1 }), [1, 2, 5, 25]],
  ['ring', ringTopology, (n) => ({ nodes: n, edges: n }), [3, 6, 25]],
  ['star', starTopology, (n) => ({ nodes: n, edges: n - 1 }), [1, 2, 9]],
  ['square grid', gridTopology, (s) => ({ nodes: s * s, edges: 2 * s * (s - 1) }), [1, 2, 5]],
  ['complete graph', fullMeshTopology, (n) => ({ nodes: n, edges: (n * (n - 1)) / 2 }), [1, 2, 5, 25]],
])('a %s', (_, build, expected, sizes) => {
  it.each(sizes)('of size %i has the expected node and edge counts', (size) => {
    const topology = build(size)
    expect({ nodes: Object.keys(topology).length, edges: countEdges(createPlan({ topology })) }).toEqual(
      expected(size),
    )
  })

  it.each(sizes)('of size %i is undirected, with no duplicate edges or self-loops', (size) => {
    const topology = build(size)
    for (const [node, neighbors] of Object.entries(topology)) {
      expect(new Set(neighbors).size).toBe(neighbors.length)
      expect(neighbors).not.toContain(node)
      for (const neighbor of neighbors) expect(topology[neighbor]).toContain(node)
    }
  })

  it.each(sizes)('of size %i is connected', (size) => {
    const topology = build(size)
    const reached = new Set(['n1'])
    for (const node of reached) for (const neighbor of topology[node] ?? []) reached.add(neighbor)
    expect(reached.size).toBe(Object.keys(topology).length)
  })
})

it('a grid is laid out row by row', () => {
  expect(gridTopology(3).n5).toEqual(expect.arrayContaining(['n2', 'n4', 'n6', 'n8']))
})

it('nodes are n1 to nN', () => {
  expect(nodeIds(3)).toEqual(['n1', 'n2', 'n3'])
})
