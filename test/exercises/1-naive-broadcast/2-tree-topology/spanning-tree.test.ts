import { describe, expect, it } from 'vitest'
import { limitsForwards } from '../../../../exercises/1-naive-broadcast/2-tree-topology/checks.ts'
import { applyRule } from '../../../../lib/grading/checks/finding.ts'
import { fullMeshTopology, gridTopology, lineTopology } from '../../../../lib/grading/scenarios/topologies.ts'
import type { Node } from '../../../../lib/simulator/node/api.ts'
import type { PlannedOperation, Topology } from '../../../../lib/simulator/trace/plan.ts'
import solution from '../../../../solutions/1-naive-broadcast/2-tree-topology/solution.ts'
import batchingProgram from '../../../../solutions/1-naive-broadcast/2-tree-topology/variants/kruskal-batches.ts'
import type { ProgramMain } from '../../../support/in-process-program.ts'
import { broadcast, simulateProgram } from '../../../support/run.ts'
import { allNeighbors, createForwardingProgram } from '../../../support/tree-programs.ts'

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
        { at: 100, link: { from: 'n1', to: 'n3' } },
        { at: 110, link: { from: 'n2', to: 'n3' } },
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
    const main = (node: Node) => {
      solution(node)
      node.on('ack', () => {})
      node.filter(({ src, body }) => {
        if (body.type === 'broadcast' && src.startsWith('n'))
          node.send(src, { type: 'ack', message: body.message })
        return true
      })
    }
    expect(applyRule(limitsForwards, simulate(main, lineTopology(3), oneBroadcast))).toMatchObject({
      actual: 4,
      steps: [{ at: 100, node: 'n1' }, { at: 110, link: { from: 'n2', to: 'n1' } }, { kind: 'note' }],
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
