import { describe, expect, it } from 'vitest'
import {
  removalsConverge,
  staysRemoved,
  twoPhaseSet,
  workload,
} from '../../../../exercises/4-epidemic-crdts/2-twopset/grader/checks.ts'
import grader from '../../../../exercises/4-epidemic-crdts/2-twopset/grader/grader.ts'
import { rejectsRemovesOfAbsentElements } from '../../../../exercises/shared/sets.ts'
import { applyRule } from '../../../../lib/rules/checks/finding.ts'
import type { Run } from '../../../../lib/rules/checks/run.ts'
import { checkSetModel } from '../../../../lib/rules/checks/sets/set-checks.ts'
import { checkReads } from '../../../../lib/rules/checks/values/reads.ts'
import { checkNoLostValues } from '../../../../lib/rules/checks/values/set-workload.ts'
import { permutations } from '../../../../lib/rules/scenarios/isolated.ts'
import { elementsObserver as observe } from '../../../../lib/rules/scenarios/replicas.ts'
import type { Node } from '../../../../lib/simulator/node/api.ts'
import type { Value } from '../../../../lib/simulator/protocol/message.ts'
import type { Plan, PlannedOperation } from '../../../../lib/simulator/trace/plan.ts'
import { expectFailure } from '../../../support/finding.ts'
import { simulateProgram } from '../../../support/run.ts'
import { detectMistakes } from '../../../support/task-grading.ts'
import { createTwoPhaseSet, type SetOptions } from './two-phase-set.ts'

const request = (at: number, type: string, element: Value, node = 'n1'): PlannedOperation => ({
  at,
  client: `c${at}`,
  node,
  body: { type, element },
})
const merge = (at: number, add_set: Value[], remove_set: Value[], node = 'n1'): PlannedOperation => ({
  at,
  client: `c${at}`,
  node,
  body: { type: 'merge', add_set, remove_set },
})

/** Removes 5000 on n1 and 6000 through a merge on n2. Only 7000 remains. */
const baseOperations = [
  request(10, 'add', 5000),
  request(20, 'add', 6000),
  request(30, 'add', 7000),
  request(1010, 'remove', 5000),
  merge(1020, [], [6000], 'n2'),
]

function simulate(options: SetOptions = {}, operations = baseOperations, plan: Partial<Plan> = {}): Run {
  return simulateProgram(createTwoPhaseSet(options), {
    operations,
    contract: {},
    observe,
    until: 8000,
    ...plan,
  })
}

const simulateOneNode = (options: SetOptions, operations: PlannedOperation[]) =>
  simulate(options, operations, { nodes: ['n1'], until: 1000 })

describe('removal checks', () => {
  const repliesToRemoves = rejectsRemovesOfAbsentElements(twoPhaseSet, { checksModel: true })

  it('require an error for an absent element', () => {
    expect(repliesToRemoves.evaluate(simulate({}, [request(10, 'remove', 1)]))).toEqual({
      kind: 'holds',
    })
    const run = simulate({ rejectRemove: 'never' }, [request(10, 'remove', 1)])
    expect(repliesToRemoves.evaluate(run)).toMatchObject({
      reason: 'invalid-remove-accepted',
      at: 10,
      value: 1,
    })
  })

  it('require success for a present element', () => {
    const run = simulate({ rejectRemove: 'always' }, [request(10, 'add', 1), request(20, 'remove', 1)])
    expect(repliesToRemoves.evaluate(run)).toMatchObject({
      reason: 'valid-remove-rejected',
      at: 20,
      value: 1,
    })
  })

  it("blame the element's return, and not the rejection of its second remove", () => {
    const requests = ['add', 'remove', 'add', 'remove'].map((type, index) => request(10 + index, type, 1))
    const run = simulateOneNode({ readsIgnoreTombstone: true }, requests)
    expect(repliesToRemoves.evaluate(run)).toEqual({ kind: 'holds' })
    expect(applyRule(staysRemoved, run)).toMatchObject({ reason: 'element-resurrected', at: 12 })
    // Task 5.3 has no other check that would fail this run.
    expect(rejectsRemovesOfAbsentElements(twoPhaseSet, { checksModel: false }).evaluate(run)).toMatchObject({
      reason: 'differs-from-model',
      at: 12,
    })
  })

  it('fail when tombstones are not gossiped', () => {
    expect(applyRule(removalsConverge, simulate({ gossip: 'adds only' }))).toMatchObject({
      reason: 'removal-not-propagated',
      at: 6010,
      value: 5000,
      actual: { nodes: ['n2'], affectedValues: 2 },
      steps: [
        { at: 1010, node: 'n1' },
        { kind: 'deliver', node: 'n2' },
        { kind: 'deliver', node: 'n1' },
        { kind: 'missing', node: 'n2' },
      ],
    })
  })

  it.each([
    { when: 'at the deadline if the element is still present', addAt: 500, at: 6010 },
    { when: 'when the element is stored, if that is after the deadline', addAt: 7000, at: 7000 },
  ])('fail $when', ({ addAt, at }) => {
    const operations = [
      request(10, 'add', 5000),
      request(1010, 'remove', 5000),
      request(addAt, 'add', 5000, 'n2'),
    ]
    const ignoresGossip = (node: Node) => {
      createTwoPhaseSet()(node)
      node.on('merge', () => {})
    }
    const run = simulateProgram(ignoresGossip, { operations, contract: {}, observe, until: 8000 })
    expect(applyRule(removalsConverge, run)).toMatchObject({
      reason: 'removal-not-propagated',
      at,
      value: 5000,
      nodes: ['n2'],
    })
  })

  it('explain a removal that overtook its add', () => {
    const operationBasedSet = (node: Node) => {
      const elements = new Set<Value>()
      const broadcast = (type: string, element: Value) => {
        for (const peer of node.peers) node.send(peer, { type, element })
      }
      node.on('add', ({ element }) => {
        elements.add(element)
        broadcast('added', element)
        return { type: 'add_ok' }
      })
      node.on('remove', ({ element }) => {
        elements.delete(element)
        broadcast('removed', element)
        return { type: 'remove_ok' }
      })
      node.on('added', ({ element }) => void elements.add(element))
      node.on('removed', ({ element }) => void elements.delete(element))
      node.on('read', () => ({ type: 'read_ok', elements: [...elements] }))
    }
    const run = simulateProgram(operationBasedSet, {
      nodes: ['n1', 'n2', 'n3'],
      contract: {},
      until: 8000,
      links: { 'n1>n3': { kind: 'constant', ms: 500 } },
      operations: [request(100, 'add', 5000), request(200, 'remove', 5000, 'n2')],
      observe,
    })
    expect(expectFailure(applyRule(removalsConverge, run)).steps).toMatchObject([
      { at: 200, node: 'n2' },
      { at: 210, link: { from: 'n2', to: 'n3' } },
      { at: 600, link: { from: 'n1', to: 'n3' }, isCause: true },
    ])
  })

  it('fail when an element disappears without a remove', () => {
    const run = simulate({ filterRead: (elements) => elements.slice(-1) }, baseOperations.slice(0, 3))
    expect(checkReads(run, workload)).toMatchObject({ reason: 'value-disappeared', value: 5000 })
  })

  it('allow only removed elements to be missing', () => {
    const simulateWithout = (hidden: Value) =>
      simulate({ filterRead: (elements) => elements.filter((value) => value !== hidden) })
    expect(checkNoLostValues(simulateWithout(7000), workload).kind).toBe('fails')
    expect(checkNoLostValues(simulateWithout(6000), workload).kind).toBe('holds')
  })
})

describe('staysRemoved', () => {
  it('points at the request that restored an element', () => {
    const run = simulate({ addClearsTombstone: true }, [...baseOperations, request(2000, 'add', 5000)])
    expect(applyRule(staysRemoved, run)).toMatchObject({
      reason: 'element-resurrected',
      value: 5000,
      steps: [
        { kind: 'forget', at: 1010 },
        { kind: 'deliver', at: 2000, node: 'n1', isCause: true },
      ],
    })
  })

  it('enforces a tombstone that arrived before its element', () => {
    const tombstoneFirst = [merge(10, [], [1]), request(20, 'add', 1)]
    expect(
      applyRule(staysRemoved, simulate({ keepTombstones: 'known elements' }, tombstoneFirst)),
    ).toMatchObject({ reason: 'tombstone-ignored', at: 20, value: 1 })
    expect(applyRule(staysRemoved, simulate({}, tombstoneFirst))).toEqual({ kind: 'holds' })
  })
})

describe('the 2P-Set model', () => {
  const check = (options: SetOptions, updates: PlannedOperation[]) =>
    checkSetModel(simulateOneNode(options, updates), twoPhaseSet)
  const updates = [request(0, 'add', 1), request(0, 'remove', 1), merge(0, [1, 2], [3]), request(0, 'add', 3)]
  const orders = permutations(updates).map((order) =>
    order.map((update, index) => ({ ...update, at: 10 * index, client: 'c1' })),
  )

  it('accepts a correct set for every order of updates', () => {
    expect(orders.map((order) => check({}, order).kind)).toEqual(orders.map(() => 'holds'))
  })

  it.each<[string, SetOptions]>([
    ['keeps no tombstones', { hardDelete: 'always' }],
    ['allows re-adding', { addClearsTombstone: true }],
    ['drops early tombstones', { keepTombstones: 'known elements' }],
    ['tombstones absent elements', { rejectRemove: 'after tombstoning' }],
  ])('catches a set that %s', (_, options) => {
    expect(orders.map((order) => check(options, order).kind)).toContain('fails')
  })

  it('lists only the requests for elements that differ', () => {
    const finding = check({ addClearsTombstone: true }, [
      request(0, 'add', 1),
      request(10, 'add', 2),
      request(20, 'remove', 1),
      request(30, 'add', 1),
    ])
    expect(finding).toMatchObject({
      reason: 'differs-from-model',
      value: 1,
      message: expect.stringContaining("shouldn't have had"),
      steps: [{ at: 0 }, { at: 20 }, { at: 30 }, { kind: 'deliver', at: 30, isCause: true }],
    })
  })

  it('judges replicas that gossip', () => {
    expect(checkSetModel(simulate(), twoPhaseSet).kind).toBe('holds')
    expect(checkSetModel(simulate({ hardDelete: 'always' }), twoPhaseSet)).toMatchObject({
      value: 6000,
      message: expect.stringContaining("shouldn't have had"),
    })
  })
})

describe('mistake detection', () => {
  const diagnose = (run: Run) => {
    const mistakes = grader.mistakes.filter((mistake) => !mistake.isRefutedBy?.(run, true))
    return detectMistakes({ ...grader, mistakes }, run)
  }

  /** Also covers requests for removed and unknown elements. */
  const extendedOperations = [
    ...baseOperations,
    request(2000, 'add', 5000),
    request(2010, 'remove', 6000),
    request(2020, 'remove', 9000),
    request(2030, 'add', 9000),
    merge(2040, [], [8000]),
    request(2050, 'add', 8000),
  ]

  it.each<[string, SetOptions, string[]]>([
    ['a correct set', {}, []],
    ['a correct set with compact gossip', { gossip: 'live elements and tombstones' }, []],
    ['missing tombstones', { hardDelete: 'always' }, ['no-tombstones']],
    ['dropped early tombstones', { keepTombstones: 'known elements' }, ['drops-early-tombstones']],
    ['local-only tombstones', { gossip: 'adds only', keepTombstones: 'none' }, ['tombstones-not-replicated']],
    ['tombstones for absent elements', { rejectRemove: 'after tombstoning' }, ['tombstones-absent-element']],
  ])('classifies %s', (_, options, slugs) => {
    expect(diagnose(simulate(options, extendedOperations)).slice(0, 1)).toEqual(slugs)
  })

  const reAdd = [request(10, 'add', 5000), request(20, 'remove', 5000), request(30, 'add', 5000)]
  const reMerge = [request(40, 'add', 6000), request(50, 'remove', 6000), merge(60, [6000], [])]

  it.each<[string, SetOptions, string[]]>([
    ['neither add nor merge', {}, []],
    ['merge', { mergeClearsTombstones: true }, []],
    ['add', { addClearsTombstone: true }, ['add-clears-tombstone']],
    ['both add and merge', { addClearsTombstone: true, mergeClearsTombstones: true }, []],
  ])('classifies a set that restores elements on %s', (_, options, slugs) => {
    expect(diagnose(simulateOneNode(options, [...reAdd, ...reMerge]))).toEqual(slugs)
  })

  it('detects missing tombstones even if merged ones are forwarded', () => {
    expect(diagnose(simulate({ hardDelete: 'on remove' }))).toContain('no-tombstones')
  })
})
