import { describe, expect, it } from 'vitest'
import { detectShape } from '../../../lib/render/pictures/network/topology-shape.ts'
import {
  fullMeshTopology,
  gridTopology,
  lineTopology,
  nodeIds,
  rectangularGridTopology,
  ringTopology,
  starTopology,
} from '../../../lib/rules/scenarios/topologies.ts'
import type { Topology } from '../../../lib/simulator/trace/plan.ts'

const shape = (topology: Topology, nodes = Object.keys(topology)) => detectShape(nodes, topology)

/** A binary tree in heap order. */
const tree: Topology = Object.fromEntries(
  nodeIds(7).map((node, index) => {
    const number = index + 1
    const neighbors = [Math.floor(number / 2), 2 * number, 2 * number + 1].filter((id) => id >= 1 && id <= 7)
    return [node, neighbors.map((id) => `n${id}`)]
  }),
)

describe('detectShape', () => {
  it.each([
    ['line', lineTopology(5)],
    ['line', lineTopology(2)],
    ['ring', ringTopology(6)],
    ['grid', gridTopology(4)],
    ['grid', rectangularGridTopology(5, 3)],
    ['star', starTopology(6)],
    ['tree', tree],
    ['circle', fullMeshTopology(5)],
  ])('detects a %s', (kind, topology) => {
    expect(shape(topology).kind).toBe(kind)
  })

  it('orders lines and rings by adjacency, not by node ID', () => {
    expect(shape({ n1: ['n3'], n2: ['n3'], n3: ['n1', 'n2'] }).order).toEqual(['n1', 'n3', 'n2'])
    const mixed = { n1: ['n3', 'n4'], n2: ['n3', 'n4'], n3: ['n1', 'n2'], n4: ['n1', 'n2'] }
    expect(shape(mixed).order).toEqual(['n1', 'n3', 'n2', 'n4'])
  })

  it('omits edges for a missing topology or a full mesh', () => {
    expect(detectShape(nodeIds(4), undefined)).toMatchObject({ kind: 'circle', edges: [] })
    expect(shape(fullMeshTopology(4)).edges).toEqual([])
  })

  it('rejects a grid with a missing edge', () => {
    const incomplete = { ...gridTopology(3), n1: ['n2'], n4: ['n5', 'n7'] }
    expect(shape(incomplete).kind).toBe('circle')
  })

  it('ignores neighbors outside the cluster', () => {
    expect(shape({ n1: ['n2'], n2: ['n1', 'n3'] }, ['n1', 'n2']).edges).toEqual([['n1', 'n2']])
  })
})
