import { describe, expect, it } from 'vitest'
import { laws } from '../../../../exercises/4-epidemic-crdts/1-gset/grader/checks.ts'
import grader from '../../../../exercises/4-epidemic-crdts/1-gset/grader/grader.ts'
import { findMergeViolation } from '../../../../lib/rules/checks/values/merge-laws.ts'
import { convergeWithinMs, replicaLossRate } from '../../../../lib/rules/scenarios/replicas.ts'
import type { Node } from '../../../../lib/simulator/node/api.ts'
import type { Value } from '../../../../lib/simulator/protocol/message.ts'
import { solveInfectForever } from '../../../../lib/theory/exact/infect-forever.ts'
import eagerPush from '../../../../solutions/4-epidemic-crdts/1-gset/variants/push-and-digests.ts'
import type { ProgramMain } from '../../../support/in-process-program.ts'
import { simulateProgram } from '../../../support/run.ts'
import {
  buildScenarioPlan,
  detectMistakes,
  findFailedChecks,
  testScenarios,
} from '../../../support/task-grading.ts'
import { createGSet } from './g-set.ts'

testScenarios(grader, { 'an eager-push variant': eagerPush })

const runScenario = (main: ProgramMain, name: string, seed = 1) =>
  simulateProgram(main, buildScenarioPlan(grader, name, seed))
const gradeScenario = (main: ProgramMain, name: string, seed = 1) =>
  findFailedChecks(grader, runScenario(main, name, seed))

describe('the merge order scenario', () => {
  it('covers all 24 orders, and a third of them with a duplicate', () => {
    const plan = buildScenarioPlan(grader, 'permutations')
    const histories = plan.nodes.map((node) =>
      plan.operations.filter((operation) => operation.node === node).map(({ body }) => JSON.stringify(body)),
    )
    expect(histories).toHaveLength(32)
    const withoutDuplicates = histories.filter(({ length }) => length === 4).map((history) => history.join())
    expect(new Set(withoutDuplicates).size).toBe(24)
    expect(histories.filter(({ length }) => length === 5)).toHaveLength(8)
  })

  it.each([1, 2, 3])('catches a set capped at %i elements', (capacity) => {
    expect(
      findMergeViolation(runScenario(createGSet({ capacity }), 'permutations'), laws).violation,
    ).toBeDefined()
  })
})

const sendsOnce = createGSet({ gossips: (_, added) => added.splice(0) })

it('catches missing retransmission when no writes follow a partition', () => {
  expect(gradeScenario(sendsOnce, 'partition')).toEqual(['convergence'])
})

/** Resends elements to each peer until it acks them. `ackMode` controls which elements an ack marks as delivered. */
const createAckingSet =
  (ackMode: 'sent elements' | 'all elements', everyMs = 200): ProgramMain =>
  (node: Node) => {
    const stored = new Set<Value>()
    const ackedByPeer = new Map(node.peers.map((peer) => [peer, new Set<Value>()]))
    const store = (values: Value[]) => {
      for (const value of values) stored.add(value)
    }
    node.on('add', ({ element }) => {
      store([element])
      return { type: 'add_ok' }
    })
    node.on('merge', ({ elements }) => {
      store(elements)
      return { type: 'merge_ok' }
    })
    node.on('read', () => ({ type: 'read_ok', elements: [...stored] }))
    node.on('gossip', ({ elements }, { src }) => {
      store(elements)
      node.send(src, { type: 'ack', elements })
    })
    node.on('ack', ({ elements }, { src }) => {
      for (const value of ackMode === 'all elements' ? stored : elements) ackedByPeer.get(src)?.add(value)
    })
    node.every(everyMs, () => {
      for (const [peer, known] of ackedByPeer) {
        const elements = [...stored].filter((value) => !known.has(value))
        if (elements.length > 0) node.send(peer, { type: 'gossip', elements })
      }
    })
  }

describe.each([1, 2, 3])('with seed %i', (seed) => {
  it.each([50, 200, 1000])('catches acks that clear unsent elements, with gossip every %i ms', (everyMs) => {
    expect(gradeScenario(createAckingSet('sent elements', everyMs), 'write-burst', seed)).toEqual([])
    expect(gradeScenario(createAckingSet('all elements', everyMs), 'write-burst', seed)).toEqual([
      'convergence',
    ])
  })
})

it('diagnoses missing retransmission only if a message was dropped', () => {
  expect(detectMistakes(grader, runScenario(sendsOnce, 'partition'))).toContain('fire-and-forget')
  expect(detectMistakes(grader, runScenario(createAckingSet('all elements'), 'write-burst'))).toEqual([])
})

it('catches a set that shrinks, and a merge that depends on order', () => {
  const intersects = createGSet({
    merges: (local, remote) => local.filter((value) => remote.includes(value)),
  })
  expect(gradeScenario(intersects, 'script')).toContain('grow-only')
  expect(gradeScenario(createGSet({ capacity: 2 }), 'permutations')).toContain('merge-laws')
})

it('sets a deadline that fanout 1 meets with 200 ms rounds, but not with 1 s rounds', () => {
  const coverageByRound = solveInfectForever(
    { nodes: 5, fanout: 1, loss: replicaLossRate, crashed: 0 },
    convergeWithinMs / 200,
  )
  const elements = grader.scenarios
    .filter(({ name }) => name === 'lossy')
    .flatMap(({ seeds = 1 }) => 20 * seeds)
  expect((coverageByRound[convergeWithinMs / 200]?.pMiss ?? 1) * (elements[0] ?? 0)).toBeLessThan(1e-6)
  expect(coverageByRound[convergeWithinMs / 1000]?.pAll).toBeCloseTo(0.75, 2)
})
