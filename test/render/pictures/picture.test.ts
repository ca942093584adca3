import { describe, expect, it } from 'vitest'
import {
  buildNetworkPicture,
  hasNetworkPicture,
  hasPlaygroundPicture,
  type NetworkPicture,
} from '../../../lib/render/pictures/network/picture.ts'
import { createViewer } from '../../../lib/render/viewer/viewer-state.ts'
import { fullMeshTopology, treeTopology } from '../../../lib/rules/scenarios/topologies.ts'
import type { Plan, Topology } from '../../../lib/simulator/trace/plan.ts'
import { simulateProgram } from '../../support/run.ts'
import { broadcast, floodTrace, grid, line, ring } from '../flood.ts'
import { createCheck } from '../reports.ts'

const flood = (topology: Topology, plan?: Partial<Plan>) =>
  floodTrace(topology, [broadcast(100, 'n1', 42)], plan)
const open = (topology: Topology, plan?: Partial<Plan>) => createViewer(flood(topology, plan), undefined)
const listCarried = ({ links }: NetworkPicture) =>
  links.filter(({ hasCarried }) => hasCarried).map(({ from, to }) => `${from}-${to}`)

describe('buildNetworkPicture', () => {
  it('shows the nodes and links that the value has reached by the clock', () => {
    const picture = buildNetworkPicture({ ...open(line(4)), at: 115 })
    expect(picture.nodes.map(({ state }) => state)).toEqual(['origin', 'present', 'absent', 'absent'])
    expect(listCarried(picture)).toEqual(['n1-n2'])
    expect(picture.omitsLinks).toBe(false)
  })

  it('counts a link that carried a duplicate', () => {
    expect(listCarried(buildNetworkPicture({ ...open(ring(3)), at: 1000 }))).toHaveLength(3)
  })

  it("doesn't count a link that carried only an ack", () => {
    const { trace } = simulateProgram(
      (node) => {
        const messages: number[] = []
        node.on('topology', () => ({ type: 'topology_ok' }))
        node.on('read', () => ({ type: 'read_ok', messages }))
        node.on('broadcast', () => {
          messages.push(42)
          node.send('n2', { type: 'copy', value: 42 })
          return { type: 'broadcast_ok' }
        })
        node.on('copy', () => {
          messages.push(42)
          node.send('n3', { type: 'copy_ack', value: 42 })
        })
        node.on('copy_ack', () => {})
      },
      { topology: line(3), operations: [broadcast(100, 'n1', 42)] },
    )
    expect(listCarried(buildNetworkPicture({ ...createViewer(trace, undefined), at: 1000 }))).toEqual([
      'n1-n2',
    ])
  })

  it("draws the tree of first deliveries if the value doesn't follow the topology", () => {
    const trace = flood(treeTopology(9, 2))
    const viewer = createViewer({ ...trace, plan: { ...trace.plan, topology: grid(3) } }, undefined)
    const picture = buildNetworkPicture({ ...viewer, at: 1000 })
    expect(picture).toMatchObject({ shape: { kind: 'tree', root: 'n1' }, omitsLinks: true })
    expect(listCarried(picture)).toHaveLength(8)
  })

  it('draws a chain of first deliveries as a line', () => {
    const trace = flood(line(9))
    const viewer = createViewer(
      { ...trace, plan: { ...trace.plan, topology: fullMeshTopology(9) } },
      undefined,
    )
    expect(buildNetworkPicture(viewer)).toMatchObject({ shape: { kind: 'line' }, omitsLinks: true })
  })

  it('hangs a crashed node from a node that sent to it', () => {
    const viewer = open(fullMeshTopology(4), { faults: [{ kind: 'crash', node: 'n4', at: 50 }] })
    const { nodes, links } = buildNetworkPicture({ ...viewer, at: 1000 })
    expect(nodes.at(-1)).toMatchObject({ id: 'n4', state: 'down' })
    expect(links.at(-1)).toMatchObject({ from: 'n1', to: 'n4', hasCarried: false })
  })

  it("marks the check's nodes from the time of the failure, and only for its value", () => {
    const trace = floodTrace(line(3), [broadcast(100, 'n1', 42), broadcast(200, 'n1', 43)])
    const viewer = createViewer(trace, createCheck('late', 'In time', { at: 500, value: 42, nodes: ['n3'] }))
    const other = { ...viewer.flow, value: viewer.network.propagation.values[1] }
    const marked = [{ at: 499 }, { at: 500 }, { at: 500, flow: other }].map((selection) =>
      buildNetworkPicture({ ...viewer, ...selection }).nodes.flatMap(({ id, isMarked }) =>
        isMarked ? id : [],
      ),
    )
    expect(marked).toEqual([[], ['n3'], []])
  })
})

it('gives a graded run a picture only if the topology is the lesson, and a value can spread', () => {
  const lesson = { teachesTopology: true }
  const idle = createViewer(floodTrace(line(3), [], lesson), undefined)
  const viewers = [open(line(3), lesson), open(line(3)), open(line(1), lesson), idle]
  expect(viewers.map(hasNetworkPicture)).toEqual([true, false, false, false])
})

it('gives a playground a picture of any grid or tree', () => {
  const plans = [grid(3), treeTopology(7, 2), fullMeshTopology(5)].map((topology) => flood(topology).plan)
  expect(plans.map(hasPlaygroundPicture)).toEqual([true, true, false])
})
