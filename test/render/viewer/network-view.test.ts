import { expect, it } from 'vitest'
import { contract, twoPhaseSet } from '../../../exercises/4-epidemic-crdts/2-twopset/grader/checks.ts'
import { buildNetworkView } from '../../../lib/analysis/propagation/network-view.ts'
import { buildTableFrame } from '../../../lib/analysis/table/build-frame.ts'
import { getRunShape } from '../../../lib/render/pictures/network/topology-shape.ts'
import type { Node } from '../../../lib/simulator/node/api.ts'
import { findCell } from '../../support/frames.ts'
import { simulateProgram } from '../../support/run.ts'
import { broadcast, floodTrace, line, ring } from '../flood.ts'

/** Any `remove` empties the set, whichever element it names. */
const clearsOnRemove = (node: Node) => {
  const elements = new Set<unknown>()
  node.on('add', ({ element }) => {
    elements.add(element)
    return { type: 'add_ok' }
  })
  node.on('remove', () => {
    elements.clear()
    return { type: 'remove_ok' }
  })
  node.on('read', () => ({ type: 'read_ok', elements: [...elements] }))
}

it('distinguishes an element that a client removed from one that the node lost', () => {
  const { trace } = simulateProgram(clearsOnRemove, {
    contract,
    replicas: twoPhaseSet,
    observe: { request: { type: 'read' }, reply: 'read_ok', field: 'elements' },
    operations: [
      { at: 100, client: 'c1', node: 'n1', body: { type: 'add', element: 1 } },
      { at: 200, client: 'c1', node: 'n1', body: { type: 'add', element: 2 } },
      { at: 300, client: 'c1', node: 'n1', body: { type: 'remove', element: 1 } },
    ],
  })
  const frame = buildTableFrame(buildNetworkView(trace), 400)
  const getStatuses = (node: string) => ['1', '2'].map((element) => findCell(frame, node, element).status)
  expect(frame.marks).toEqual([{ label: '2', mark: 'lost', nodes: ['n1'] }])
  expect(getStatuses('n1')).toEqual(['correct', 'wrong'])
  expect(getStatuses('n2')).toEqual(['correct', 'pending'])
})

it('draws an optional topology only if the program follows it', () => {
  const trace = floodTrace(ring(4), [broadcast(100, 'n1', 42)])
  const countEdges = (topology: ReturnType<typeof line>, allowsAnyLink: boolean) =>
    getRunShape(buildNetworkView({ ...trace, plan: { ...trace.plan, topology, allowsAnyLink } })).edges.length
  expect(countEdges(line(4), false)).toBe(3)
  expect(countEdges(line(4), true)).toBe(0)
  expect(countEdges(ring(4), true)).toBe(4)
})
