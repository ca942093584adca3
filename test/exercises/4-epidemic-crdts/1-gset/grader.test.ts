import { describe, expect, it } from 'vitest'
import grader from '../../../../exercises/4-epidemic-crdts/1-gset/grader.ts'
import { tellsOnce as tellsOnceMistake } from '../../../../exercises/4-epidemic-crdts/1-gset/mistakes/tells-once.ts'
import { laws } from '../../../../exercises/4-epidemic-crdts/1-gset/scenarios/histories.ts'
import { findMergeViolation } from '../../../../lib/grading/checks/values/merge-laws.ts'
import { convergeWithinMs, replicaLossRate } from '../../../../lib/grading/scenarios/replicas.ts'
import type { Node } from '../../../../lib/simulator/node/api.ts'
import type { Value } from '../../../../lib/simulator/protocol/message.ts'
import { solveInfectForever } from '../../../../lib/theory/infect-forever.ts'
import tellsOnce from '../../../../solutions/4-epidemic-crdts/1-gset/mistakes/tells-once.ts'
import solution from '../../../../solutions/4-epidemic-crdts/1-gset/solution.ts'
import news from '../../../../solutions/4-epidemic-crdts/1-gset/variants/news-and-digests.ts'
import type { ProgramMain } from '../../../support/in-process-program.ts'
import { simulateProgram } from '../../../support/run.ts'
import { buildScenarioPlan, findFailedChecks, testScenarios } from '../../../support/task-grading.ts'

testScenarios(grader, { 'the solution': solution, 'a program that tells news at once': news })

/** A set that takes in no more than so many elements. */
const bounded =
  (most: number): ProgramMain =>
  (node: Node) => {
    const held = new Set<Value>()
    const take = (value: Value) => held.size < most && held.add(value)
    node.on('add', ({ element }) => {
      take(element)
      return { type: 'add_ok' }
    })
    node.on('merge', ({ elements }) => {
      const before = held.size
      elements.forEach(take)
      return { type: 'merge_ok', new_count: held.size - before }
    })
    node.on('read', () => ({ type: 'read_ok', elements: [...held] }))
  }

describe('the orders', () => {
  it('compare every order of the four updates with every other', () => {
    const plan = buildScenarioPlan(grader, 'orders')
    const told = plan.nodes.map((node) =>
      plan.operations.filter((operation) => operation.node === node).map(({ body }) => JSON.stringify(body)),
    )
    expect(told).toHaveLength(48)
    const once = told.filter(({ length }) => length === 4).map((history) => history.join())
    expect(new Set(once).size).toBe(24)
    expect(told.filter(({ length }) => length === 5)).toHaveLength(24)
  })

  it.each([1, 2, 3])('tell a set of no more than %i elements from one that grows', (most) => {
    expect(
      findMergeViolation(simulateProgram(bounded(most), buildScenarioPlan(grader, 'orders')), laws).violation,
    ).toBeDefined()
  })
})

it('what is handed on brings three replicas to the same', () => {
  const { index, trace } = simulateProgram(solution, buildScenarioPlan(grader, 'handed-on'))
  const fed = trace.plan.nodes.slice(6)
  const held = fed.map(
    (node) => [...index.replicaState.values()].filter(({ holders }) => holders.has(node)).length,
  )
  expect(fed).toHaveLength(4)
  expect(new Set(held).size).toBe(1)
  expect(held[0]).toBe(index.replicaState.size)
})

it('a cut that nothing follows is what finds out who tells only once', () => {
  expect(findFailedChecks(grader, simulateProgram(tellsOnce, buildScenarioPlan(grader, 'halves')))).toEqual([
    'equal',
  ])
})

/** Tells everybody what he is not known to have, and waits for his receipt. */
const confirmed =
  (note: 'what was told' | 'all that is owed' | 'texts', everyMs = 200): ProgramMain =>
  (node: Node) => {
    const held = new Set<Value>()
    const has = new Map(node.peers.map((peer) => [peer, new Set<Value>()]))
    const noted = (value: Value) => (note === 'texts' ? String(value) : value)
    const take = (values: Value[]) => {
      const before = held.size
      for (const value of values) held.add(value)
      return held.size - before
    }
    node.on('add', ({ element }) => {
      take([element])
      return { type: 'add_ok' }
    })
    node.on('merge', ({ elements }) => ({ type: 'merge_ok', new_count: take(elements) }))
    node.on('read', () => ({ type: 'read_ok', elements: [...held] }))
    node.on('news', ({ elements }, { src }) => {
      take(elements)
      node.send(src, { type: 'receipt', elements })
    })
    node.on('receipt', ({ elements }, { src }) => {
      for (const value of note === 'all that is owed' ? held : elements) has.get(src)?.add(noted(value))
    })
    node.every(everyMs, () => {
      for (const [peer, known] of has) {
        const elements = [...held].filter((value) => !known.has(noted(value)))
        if (elements.length > 0) node.send(peer, { type: 'news', elements })
      }
    })
  }

const failedBy = (main: ProgramMain, name: string, seed: number) =>
  findFailedChecks(grader, simulateProgram(main, buildScenarioPlan(grader, name, seed)))

describe.each([1, 2, 3])('with seed %i', (seed) => {
  it.each([50, 200, 1000])(
    'what comes in while a receipt is awaited shows who forgets it, every %i ms',
    (everyMs) => {
      expect(failedBy(confirmed('what was told', everyMs), 'busy', seed)).toEqual([])
      expect(failedBy(confirmed('all that is owed', everyMs), 'busy', seed)).toEqual(['equal'])
    },
  )

  it('late twins show who notes as text what others have', () => {
    expect(failedBy(confirmed('what was told'), 'calm', seed)).toEqual([])
    expect(failedBy(confirmed('texts'), 'calm', seed)).toEqual(['equal'])
  })
})

it('is said to tell once only who tells somebody in vain', () => {
  expect(
    tellsOnceMistake.evidence(simulateProgram(tellsOnce, buildScenarioPlan(grader, 'halves'))),
  ).toContain('and never again')
  expect(
    tellsOnceMistake.evidence(
      simulateProgram(confirmed('all that is owed'), buildScenarioPlan(grader, 'busy')),
    ),
  ).toBeUndefined()
})

it('the time leaves a program that tells one random peer every 200 ms enough rounds, and one that does so once a second too few', () => {
  const reached = solveInfectForever(
    { nodes: 5, fanout: 1, loss: replicaLossRate, crashed: 0 },
    convergeWithinMs / 200,
  )
  const elements = grader.scenarios.filter(({ name }) => name === 'lossy').flatMap(({ seeds }) => 20 * seeds)
  expect((reached[convergeWithinMs / 200]?.pMiss ?? 1) * (elements[0] ?? 0)).toBeLessThan(1e-6)
  expect(reached[convergeWithinMs / 1000]?.pAll).toBeCloseTo(0.75, 2)
})
