import { describe, expect, it } from 'vitest'
import {
  limitsForwards,
  skipsSender,
} from '../../../../exercises/1-naive-broadcast/1-basic-broadcast/grader/checks.ts'
import { applyRule } from '../../../../lib/rules/checks/finding.ts'
import {
  fullMeshTopology,
  gridTopology,
  lineTopology,
  ringTopology,
} from '../../../../lib/rules/scenarios/topologies.ts'
import type { Node } from '../../../../lib/simulator/node/api.ts'
import type { Value } from '../../../../lib/simulator/protocol/message.ts'
import type { Topology } from '../../../../lib/simulator/trace/plan.ts'
import solution from '../../../../solutions/1-naive-broadcast/1-basic-broadcast/solution.ts'
import batchingProgram from '../../../../solutions/1-naive-broadcast/1-basic-broadcast/variants/batched-flood.ts'
import type { ProgramMain } from '../../../support/in-process-program.ts'
import { broadcast, simulateProgram } from '../../../support/run.ts'
import { allNeighbors, createForwardingProgram } from '../../../support/tree-programs.ts'

const simulate = (main: ProgramMain, topology: Topology, operations = [broadcast(100, 'n1', 42)]) =>
  simulateProgram(main, { topology, operations, until: 2000 })

/** Floods to every neighbor, including the sender. */
const floodWith = (send: (node: Node, neighbor: string, message: Value) => void) =>
  createForwardingProgram(allNeighbors, send, { echoes: true })

const echoBySend = floodWith((node, neighbor, message) => node.send(neighbor, { type: 'broadcast', message }))
const echoByRpc = floodWith((node, neighbor, message) => {
  node.rpc(neighbor, { type: 'broadcast', message }).catch(() => {})
})
const sendsTwice = floodWith((node, neighbor, message) => {
  node.send(neighbor, { type: 'broadcast', message })
  node.send(neighbor, { type: 'broadcast', message })
})

describe('limitsForwards', () => {
  it('accepts one forward to every neighbor', () => {
    expect(applyRule(limitsForwards, simulate(echoBySend, ringTopology(6)))).toEqual({ kind: 'holds' })
  })

  it('ignores replies', () => {
    expect(applyRule(limitsForwards, simulate(echoByRpc, ringTopology(6)))).toEqual({ kind: 'holds' })
  })

  it('rejects duplicate sends and points to the first', () => {
    expect(applyRule(limitsForwards, simulate(sendsTwice, lineTopology(3)))).toMatchObject({
      reason: 'too-many-forwards',
      at: 110,
      value: 42,
      expected: 4,
      actual: 8,
      steps: [
        { at: 100, link: { from: 'n1', to: 'n2' } },
        { at: 100, link: { from: 'n1', to: 'n2' } },
      ],
    })
  })

  it('rejects a single forward over the limit', () => {
    const sendsOneExtra = (node: Node) => {
      echoBySend(node)
      if (node.id === 'n1') node.after(500, () => node.send('n2', { type: 'broadcast', message: 42 }))
    }
    expect(applyRule(limitsForwards, simulate(sendsOneExtra, ringTopology(6)))).toMatchObject({
      at: 500,
      expected: 12,
      actual: 13,
    })
  })

  it('accepts a run with no broadcasts', () => {
    expect(applyRule(limitsForwards, simulate(sendsTwice, lineTopology(3), []))).toEqual({ kind: 'holds' })
  })

  it('accepts batches within the total budget', () => {
    const operations = [broadcast(50, 'n1', 1, 'c1'), broadcast(50, 'n1', 2, 'c2')]
    const plan = { topology: lineTopology(3), operations, until: 2000 }
    expect(applyRule(limitsForwards, simulateProgram(batchingProgram, plan))).toEqual({ kind: 'holds' })
  })

  it('rejects batches over the total budget', () => {
    const main = floodWith((node, neighbor, message) => {
      for (let copy = 0; copy < 3; copy++) node.send(neighbor, { type: 'broadcast', message, extra: 1 })
    })
    const operations = [broadcast(100, 'n1', 1), broadcast(300, 'n1', 2)]
    const finding = applyRule(limitsForwards, simulate(main, lineTopology(2), operations))
    expect(finding).toMatchObject({ reason: 'too-many-forwards', value: undefined, expected: 4, actual: 12 })
  })
})

describe('skipsSender', () => {
  it.each<[string, Topology, number]>([
    ['a line of 25', lineTopology(25), 24],
    ['a 5 × 5 grid', gridTopology(5), 56],
    ['a full mesh of 25', fullMeshTopology(25), 576],
  ])('accepts exactly 2E − (n − 1) forwards on %s', (_, topology, forwards) => {
    const run = simulate(solution, topology)
    expect(run.messages()).toHaveLength(forwards)
    expect(applyRule(skipsSender, run)).toEqual({ kind: 'holds' })
  })

  it('allows one more forward per additional origin', () => {
    const operations = [broadcast(100, 'n1', 42, 'c1'), broadcast(100, 'n4', 42, 'c2')]
    const run = simulate(solution, ringTopology(6), operations)
    expect(run.messages()).toHaveLength(2 * 6 - (6 - 2))
    expect(applyRule(skipsSender, run)).toEqual({ kind: 'holds' })
  })

  it.each([
    ['node.send', echoBySend],
    ['node.rpc', echoByRpc],
  ])('rejects an echo sent with %s and points to it', (_, main) => {
    expect(applyRule(skipsSender, simulate(main, lineTopology(3)))).toMatchObject({
      expected: 2,
      actual: 4,
      steps: [{ kind: 'deliver' }, { at: 110, link: { from: 'n2', to: 'n1' } }],
    })
  })
})
