import { describe, expect, it } from 'vitest'
import { limitsHops } from '../../../../exercises/1-naive-broadcast/2-tree-topology/checks.ts'
import { applyRule } from '../../../../lib/grading/checks/finding.ts'
import {
  fullMeshTopology,
  gridTopology,
  lineTopology,
  ringTopology,
} from '../../../../lib/grading/scenarios/topologies.ts'
import type { Node } from '../../../../lib/simulator/node/api.ts'
import solution from '../../../../solutions/1-naive-broadcast/2-tree-topology/solution.ts'
import { broadcast, simulateProgram } from '../../../support/run.ts'
import { createForwardingProgram, lineNeighbors } from '../../../support/tree-programs.ts'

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
    const run = simulateProgram(solution, {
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
