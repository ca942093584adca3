import { describe, expect, it } from 'vitest'
import {
  fullMeshTopology,
  gridTopology,
  lineTopology,
  nodeIds,
  ringTopology,
  starTopology,
} from '../../../../lib/grading/scenarios/topologies.ts'
import type { Topology } from '../../../../lib/simulator/trace/plan.ts'
import { detectShape } from '../../../../lib/ui/text/network/shape.ts'

const shape = (topology: Topology, nodes = Object.keys(topology)) => detectShape(nodes, topology)

/** Each node but the first hangs from the one with half its number. */
const tree: Topology = Object.fromEntries(
  nodeIds(7).map((node, index) => {
    const number = index + 1
    const near = [Math.floor(number / 2), 2 * number, 2 * number + 1].filter((one) => one >= 1 && one <= 7)
    return [node, near.map((one) => `n${one}`)]
  }),
)

describe('the shape of a cluster', () => {
  it.each([
    ['line', lineTopology(5)],
    ['line', lineTopology(2)],
    ['ring', ringTopology(6)],
    ['grid', gridTopology(4)],
    ['star', starTopology(6)],
    ['tree', tree],
    ['circle', fullMeshTopology(5)],
  ])('is found to be a %s', (kind, topology) => {
    expect(shape(topology).kind).toBe(kind)
  })

  it('follows a line and a ring, however their nodes are numbered', () => {
    expect(shape({ n1: ['n3'], n2: ['n3'], n3: ['n1', 'n2'] }).order).toEqual(['n1', 'n3', 'n2'])
    const mixed = { n1: ['n3', 'n4'], n2: ['n3', 'n4'], n3: ['n1', 'n2'], n4: ['n1', 'n2'] }
    expect(shape(mixed).order).toEqual(['n1', 'n3', 'n2', 'n4'])
  })

  it('is a circle without edges where nobody has neighbours, or everybody is one', () => {
    expect(detectShape(nodeIds(4), undefined)).toMatchObject({ kind: 'circle', edges: [] })
    expect(shape(fullMeshTopology(4)).edges).toEqual([])
  })

  it('is no grid where an edge of it is missing', () => {
    const torn = { ...gridTopology(3), n1: ['n2'], n4: ['n5', 'n7'] }
    expect(shape(torn).kind).toBe('circle')
  })

  it('leaves out neighbours that are no part of the cluster', () => {
    expect(shape({ n1: ['n2'], n2: ['n1', 'n3'] }, ['n1', 'n2']).edges).toEqual([['n1', 'n2']])
  })
})
