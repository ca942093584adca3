import { describe, expect, it } from 'vitest'
import {
  limitsForwards,
  limitsHops,
} from '../../../../exercises/1-naive-broadcast/2-tree-topology/grader/checks.ts'
import { applyRule } from '../../../../lib/rules/checks/finding.ts'
import {
  fullMeshTopology,
  gridTopology,
  lineTopology,
  ringTopology,
} from '../../../../lib/rules/scenarios/topologies.ts'
import type { Node } from '../../../../lib/simulator/node/api.ts'
import type { PlannedOperation, Topology } from '../../../../lib/simulator/trace/plan.ts'
import solution from '../../../../solutions/1-naive-broadcast/2-tree-topology/solution.ts'
import batchingProgram from '../../../../solutions/1-naive-broadcast/2-tree-topology/variants/kruskal-batches.ts'
import centeredTree from '../../../../solutions/1-naive-broadcast/2-tree-topology/variants/stars.ts'
import type { ProgramMain } from '../../../support/in-process-program.ts'
import { broadcast, simulateProgram } from '../../../support/run.ts'
import {
  allNeighbors,
  createForwardingProgram,
  lineNeighbors,
  withValueAcks,
} from '../../../support/tree-programs.ts'

const oneBroadcast = [broadcast(100, 'n1', 4242)]
const broadcastFromEach = (topology: Topology): PlannedOperation[] =>
  Object.keys(topology).map((node, index) => broadcast(100 + 7 * index, node, 1000 + index, `c${index + 1}`))

const simulate = (main: ProgramMain, topology: Topology, operations = broadcastFromEach(topology)) =>
  simulateProgram(main, { topology, operations, until: 3000 })

const flood = createForwardingProgram(allNeighbors)

describe.each<[string, Topology, number]>([
  ['a 5 × 5 grid', gridTopology(5), 24],
  ['a full mesh of 25', fullMeshTopology(25), 24],
  ['a line of 4', lineTopology(4), 3],
  ['a single node', lineTopology(1), 0],
])('on %s', (_, topology, forwards) => {
  const values = Object.keys(topology).length

  it('the solution forwards each value n − 1 times', () => {
    const run = simulate(solution, topology)
    expect(run.messages()).toHaveLength(forwards * values)
    expect(applyRule(limitsForwards, run)).toEqual({ kind: 'holds' })
  })

  it('a batching program passes', () => {
    const run = simulate(batchingProgram, topology)
    expect(applyRule(limitsForwards, run)).toEqual({ kind: 'holds' })
  })
})

describe('limitsForwards', () => {
  it('rejects copies from two senders and points to the second', () => {
    expect(applyRule(limitsForwards, simulate(flood, fullMeshTopology(3), oneBroadcast))).toMatchObject({
      reason: 'too-many-forwards',
      at: 110,
      value: 4242,
      expected: 2,
      actual: 4,
      steps: [
        { at: 100, link: { from: 'n1', to: 'n2' } },
        { at: 100, link: { from: 'n1', to: 'n3' } },
        { at: 110, link: { from: 'n2', to: 'n3' }, isCause: true },
        { at: 110, link: { from: 'n3', to: 'n2' } },
      ],
    })
  })

  it('rejects two copies from one sender', () => {
    const main = createForwardingProgram(allNeighbors, (node, to, message) => {
      for (let copy = 0; copy < 2; copy++) node.send(to, { type: 'broadcast', message })
    })
    expect(applyRule(limitsForwards, simulate(main, lineTopology(2), oneBroadcast))).toMatchObject({
      expected: 1,
      steps: [{ link: { from: 'n1', to: 'n2' } }, { link: { from: 'n1', to: 'n2' } }],
    })
  })

  it("counts acks that aren't sent as replies", () => {
    const main = withValueAcks(solution)
    expect(applyRule(limitsForwards, simulate(main, lineTopology(3), oneBroadcast))).toMatchObject({
      actual: 4,
      steps: [
        { at: 100, node: 'n1' },
        { link: { from: 'n1', to: 'n2' } },
        { at: 110, link: { from: 'n2', to: 'n1' }, isCause: true },
        { link: { from: 'n2', to: 'n3' } },
        { link: { from: 'n3', to: 'n2' } },
        { kind: 'note' },
      ],
    })
  })

  it('counts messages that carry no value', () => {
    const main = (node: Node) => {
      solution(node)
      node.after(10, () => node.send(node.id === 'n1' ? 'n2' : 'n1', { type: 'hello' }))
    }
    expect(applyRule(limitsForwards, simulate(main, lineTopology(2), oneBroadcast))).toMatchObject({
      reason: 'forwards-without-values',
      expected: 1,
      actual: 3,
      steps: [{ at: 10, link: { from: 'n1', to: 'n2' } }],
    })
  })

  it('counts messages with encoded values', () => {
    const main = (node: Node) => {
      flood(node)
      const send = node.send
      node.send = (to, { message }) => send(to, { type: 'encoded', text: `<${message}>` })
      node.on('encoded', ({ text }, { src }) => {
        if (src === 'n1') send(node.id === 'n2' ? 'n3' : 'n2', { type: 'encoded', text })
      })
    }
    const finding = applyRule(limitsForwards, simulate(main, fullMeshTopology(3), oneBroadcast))
    expect(finding).toMatchObject({ expected: 2, actual: 4 })
  })
})

const lineProgram = createForwardingProgram(lineNeighbors)

/** Forwards along a line, but encodes values as strings and stores them from a timer. */
function encodingProgram(node: Node): void {
  const seen = new Set<number>()
  let neighbors: string[] = []
  const receive = (message: number, src: string) =>
    node.after(5, () => {
      seen.add(message)
      for (const to of neighbors) if (to !== src) node.send(to, { type: 'encoded', text: `<${message}>` })
    })
  node.on('topology', ({ topology }) => {
    neighbors = lineNeighbors(node, topology)
    return { type: 'topology_ok' }
  })
  node.on('broadcast', ({ message }, { src }) => {
    receive(message, src)
    return { type: 'broadcast_ok' }
  })
  node.on('encoded', ({ text }, { src }) => void receive(Number(text.slice(1, -1)), src))
  node.on('read', () => ({ type: 'read_ok', messages: [...seen] }))
}

describe('limitsHops', () => {
  it.each([
    ['a grid', gridTopology(5), 'n1'],
    ['a full mesh', fullMeshTopology(25), 'n7'],
    ['a line', lineTopology(5), 'n1'],
    ['a single node', lineTopology(1), 'n1'],
  ])('accepts a tree rooted at the center of %s', (_, topology, origin) => {
    const run = simulateProgram(centeredTree, {
      topology,
      operations: [broadcast(100, origin, 4242)],
      until: 2000,
    })
    expect(applyRule(limitsHops, run)).toEqual({ kind: 'holds' })
  })

  const plan = { topology: ringTopology(6), operations: [broadcast(100, 'n1', 4242)], until: 2000 }
  const meshPlan = { ...plan, topology: fullMeshTopology(4) }
  const nodes = ['n1', 'n2', 'n3', 'n4']

  it('rejects a long path and reports it', () => {
    expect(applyRule(limitsHops, simulateProgram(lineProgram, meshPlan))).toMatchObject({
      reason: 'too-many-hops',
      at: 130,
      value: 4242,
      expected: { maxHops: 2, centers: nodes },
      actual: { path: nodes },
    })
  })

  it('finds the path even if values are encoded and stored late', () => {
    const finding = applyRule(limitsHops, simulateProgram(encodingProgram, meshPlan))
    expect(finding).toMatchObject({ actual: { path: nodes } })
  })

  it('accepts a deep tree that stays within the limit', () => {
    expect(applyRule(limitsHops, simulateProgram(lineProgram, plan))).toEqual({ kind: 'holds' })
  })
})
