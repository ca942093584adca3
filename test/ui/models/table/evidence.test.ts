import { assert, expect, it } from 'vitest'
import { step } from '../../../../lib/grading/checks/steps.ts'
import { buildNetworkView } from '../../../../lib/ui/models/cluster/network-view.ts'
import { buildValueFlow, listDuplicates } from '../../../../lib/ui/models/cluster/value-flow.ts'
import { buildEvidence } from '../../../../lib/ui/models/evidence/build-evidence.ts'
import { classifyForward } from '../../../../lib/ui/models/evidence/forwards.ts'
import { getNetworkSubject } from '../../../../lib/ui/models/viewer/network-subject.ts'
import { createViewer, seek } from '../../../../lib/ui/models/viewer/viewer-state.ts'
import { simulateProgram } from '../../../support/run.ts'
import { broadcast, floodTrace, line, ring } from '../../flood.ts'
import { createCheck } from '../../reports.ts'

it('counts only the first of two simultaneous copies as new, and neither before it arrives', () => {
  const { index, propagation } = buildNetworkView(floodTrace(ring(4), [broadcast(100, 'n1', 7)]))
  const [value] = propagation.values
  const copies = index.serverMessages.filter(({ event, isReply }) => !isReply && event.dest === 'n3')
  assert(value && copies[0])
  const classify = (at: number) => copies.map((copy) => classifyForward(copy, value, at))
  expect(classify(copies[0].event.at)).toEqual(['in flight', 'in flight'])
  expect(classify(Infinity)).toEqual(['new', 'redundant'])
})

it("shows a node's set as it was before each request of one instant", () => {
  const network = buildNetworkView(floodTrace(line(2), [broadcast(100, 'n1', 7), broadcast(100, 'n1', 8)]))
  const writes = network.index.operations.filter(({ request }) => request.type === 'broadcast')
  const check = createCheck('replies', 'Replies', { steps: writes.map((write) => step.replied(write)) })
  const { rows } = buildEvidence('requests', network, check, { at: 100, since: 100 })
  expect(rows.map(({ cells }) => cells[2])).toEqual(['{}', '{7}'])
})

it("doesn't take an ack that names the value for a duplicate", () => {
  const { trace } = simulateProgram(
    (node) => {
      const messages: number[] = []
      node.on('topology', () => ({ type: 'topology_ok' }))
      node.on('read', () => ({ type: 'read_ok', messages }))
      node.on('broadcast', () => {
        messages.push(7)
        node.send('n2', { type: 'copy', value: 7 })
        return { type: 'broadcast_ok' }
      })
      node.on('copy', () => {
        messages.push(7)
        node.send('n1', { type: 'copy_ack', value: 7 })
      })
      node.on('copy_ack', () => {})
    },
    { topology: line(2), operations: [broadcast(100, 'n1', 7)] },
  )
  const network = buildNetworkView(trace)
  const [value] = network.propagation.values
  assert(value)
  expect(network.index.serverMessages.map((sent) => classifyForward(sent, value, Infinity))).toEqual([
    'new',
    'ack',
  ])
  expect(listDuplicates(buildValueFlow(network, value), Infinity)).toEqual([])
})

it('shows a tree that changes as it was at the clock', () => {
  const operations = [100, 200].map((at) => ({ at, node: 'n1', client: 'c1', body: { type: 'tree_info' } }))
  const { trace } = simulateProgram(
    (node) => {
      const neighbors = ['n2']
      node.on('topology', () => ({ type: 'topology_ok' }))
      node.on('read', () => ({ type: 'read_ok', messages: [] }))
      node.on('tree_info', () => ({ type: 'tree_info_ok', neighbors: neighbors.splice(0) }))
    },
    { topology: line(2), operations },
  )
  const viewer = createViewer(
    trace,
    createCheck('tree', 'One tree', { shows: 'tree', reason: 'tree-changed' }),
  )
  expect([150, 200].map((at) => getNetworkSubject(seek(viewer, at)).network.shape.edges)).toEqual([
    [['n1', 'n2']],
    [],
  ])
})
