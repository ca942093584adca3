import { describe, expect, it } from 'vitest'
import { countEdges } from '../../../lib/grading/checks/network/edges.ts'
import { randomGraph, randomTree } from '../../../lib/grading/scenarios/random-graph.ts'
import { createRng } from '../../../lib/simulator/random.ts'
import type { Topology } from '../../../lib/simulator/trace/plan.ts'
import { createPlan } from '../../support/run.ts'

const rngFor = (seed: number) => createRng(seed, 'graph')
const seeds = Array.from({ length: 20 }, (_, index) => index + 1)

describe.each<[string, (seed: number) => Topology, number]>([
  ['a random tree', (seed) => randomTree(rngFor(seed), 20), 19],
  ['a random graph', (seed) => randomGraph(rngFor(seed), 30, 25), 29 + 25],
])('%s', (_, build, edges) => {
  it.each(seeds)('has the expected edge count (seed %i)', (seed) => {
    expect(countEdges(createPlan({ topology: build(seed) }))).toBe(edges)
  })

  it.each(seeds)('is connected (seed %i)', (seed) => {
    const topology = build(seed)
    const reached = new Set(['n1'])
    for (const node of reached) for (const neighbor of topology[node] ?? []) reached.add(neighbor)
    expect(reached.size).toBe(Object.keys(topology).length)
  })

  it.each(seeds)('is undirected, with no duplicate edges or self-loops (seed %i)', (seed) => {
    const topology = build(seed)
    for (const [node, neighbors] of Object.entries(topology)) {
      expect(new Set(neighbors).size).toBe(neighbors.length)
      expect(neighbors).not.toContain(node)
      for (const neighbor of neighbors) expect(topology[neighbor]).toContain(node)
    }
  })

  it('is determined by the seed', () => {
    expect(build(1)).toEqual(build(1))
    expect(build(1)).not.toEqual(build(2))
  })
})

it('a random graph stops adding edges once it is complete', () => {
  expect(countEdges(createPlan({ topology: randomGraph(rngFor(1), 5, 100) }))).toBe(10)
})

it('a random tree of one node has no edge', () => {
  expect(randomTree(rngFor(1), 1)).toEqual({ n1: [] })
})
