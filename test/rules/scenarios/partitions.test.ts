import { describe, expect, it } from 'vitest'
import {
  isolateNode,
  majoritiesRing,
  partitionBetween,
  partitionInHalf,
  partitionOneWay,
} from '../../../lib/rules/scenarios/partitions.ts'
import { nodeIds } from '../../../lib/rules/scenarios/topologies.ts'
import type { PartitionLinks } from '../../../lib/simulator/trace/event.ts'

function listLinks(links: PartitionLinks): string[] {
  return links.flatMap(({ from, to }) => from.flatMap((src) => to.map((dest) => `${src}>${dest}`))).sort()
}

describe('a partition between two groups', () => {
  it('blocks both directions, but no links within a group', () => {
    expect(listLinks(partitionBetween(['n1', 'n2'], ['n3']))).toEqual(['n1>n3', 'n2>n3', 'n3>n1', 'n3>n2'])
  })

  it('can be one-way', () => {
    expect(listLinks(partitionOneWay(['n1', 'n2'], ['n3']))).toEqual(['n1>n3', 'n2>n3'])
  })

  it.each([
    [[], ['n1']],
    [['n1'], []],
  ])('blocks nothing if a group is empty', (left, right) => {
    expect(partitionBetween(left, right)).toEqual([])
  })
})

it.each([
  [4, ['n3', 'n4']],
  [5, ['n3', 'n4', 'n5']],
])('partitionInHalf puts any extra node in the second half (%i nodes)', (size, secondHalf) => {
  expect(partitionInHalf(nodeIds(size))).toEqual(partitionBetween(['n1', 'n2'], secondHalf))
})

it('isolateNode blocks every link to and from the node', () => {
  expect(listLinks(isolateNode(nodeIds(3), 'n2'))).toEqual(['n1>n2', 'n2>n1', 'n2>n3', 'n3>n2'])
})

describe.each([3, 4, 5, 6, 7, 25])('the majorities ring of %i nodes', (size) => {
  const nodes = nodeIds(size)
  const blocked = new Set(listLinks(majoritiesRing(nodes)))
  const reachableFrom = (node: string) =>
    nodes.filter((other) => other === node || !blocked.has(`${node}>${other}`))

  it('leaves each node a majority', () => {
    for (const node of nodes) expect(reachableFrom(node).length).toBeGreaterThan(size / 2)
  })

  it('is symmetric', () => {
    for (const link of blocked) expect(blocked).toContain(link.split('>').reverse().join('>'))
  })

  if (size >= 5)
    it('gives each node a different majority', () => {
      expect(new Set(nodes.map((node) => reachableFrom(node).join(' '))).size).toBe(size)
    })
})
