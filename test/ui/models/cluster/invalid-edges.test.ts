import { expect, it } from 'vitest'
import { findInvalidEdges } from '../../../../lib/ui/models/cluster/invalid-edges.ts'

const find = (neighbors: Record<string, string[]>) => findInvalidEdges(new Map(Object.entries(neighbors)))

it('finds every one-sided edge, but not one to a node that was never asked', () => {
  expect(find({ n1: ['n2', 'n3', 'n4'], n2: ['n1'], n3: ['n2'] })).toEqual([
    { kind: 'one-sided', from: 'n1', to: 'n3' },
    { kind: 'one-sided', from: 'n3', to: 'n2' },
  ])
})

it('reports the edge that closes a cycle once', () => {
  expect(find({ n1: ['n2', 'n3'], n2: ['n1', 'n3'], n3: ['n1', 'n2'] })).toEqual([
    { kind: 'cycle', from: 'n2', to: 'n3' },
  ])
})

it('finds a node that lists itself', () => {
  expect(find({ n1: ['n1', 'n2'], n2: ['n1'] })).toEqual([{ kind: 'self', from: 'n1', to: 'n1' }])
})
