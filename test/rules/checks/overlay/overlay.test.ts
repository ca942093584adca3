import { describe, expect, it } from 'vitest'
import {
  checkAcyclic,
  checkConnected,
  checkDiameter,
  checkMaxDegree,
  checkSymmetric,
  maxTreeDiameter,
} from '../../../../lib/rules/checks/overlay/overlay.ts'
import { checkNeighborLists, getReportedNeighbors } from '../../../../lib/rules/checks/overlay/tree-info.ts'
import { nodeIds } from '../../../../lib/rules/scenarios/topologies.ts'
import type { Node } from '../../../../lib/simulator/node/api.ts'
import asymmetric from '../../../../solutions/3-topology-aware-gossip/1-tree-broadcast/mistakes/asymmetric-neighbors.ts'
import chain from '../../../../solutions/3-topology-aware-gossip/1-tree-broadcast/mistakes/chain-overlay.ts'
import star from '../../../../solutions/3-topology-aware-gossip/1-tree-broadcast/mistakes/star-overlay.ts'
import solution from '../../../../solutions/3-topology-aware-gossip/1-tree-broadcast/solution.ts'
import type { ProgramMain } from '../../../support/in-process-program.ts'
import { request, simulateProgram } from '../../../support/run.ts'

const queryTree = (main: ProgramMain, size: number, queried = nodeIds(size)) =>
  simulateProgram(main, {
    nodes: nodeIds(size),
    operations: queried.map((node, index) => request(100, node, 'tree_info', `c${index + 1}`)),
    until: 1000,
  })

/** Each node replies to its nth `tree_info` with the nth entry in its array. */
const reportNeighbors =
  (lists: { [node: string]: unknown[] }) =>
  (node: Node): void => {
    let requestCount = 0
    node.on('tree_info', () => ({
      type: 'tree_info_ok',
      neighbors: lists[node.id]?.[requestCount++] ?? [],
    }))
    node.on('read', () => ({ type: 'read_ok', messages: [] }))
  }

describe.each([1, 2, 3, 9, 25, 100])('with %i nodes', (size) => {
  it('the reference tree passes every check', () => {
    const run = queryTree(solution, size)
    const findings = [
      checkNeighborLists(run),
      checkSymmetric(run),
      checkAcyclic(run),
      checkConnected(run),
      checkMaxDegree(run, 8),
      checkDiameter(run),
    ]
    expect(findings).toEqual(Array.from({ length: 6 }, () => ({ kind: 'holds' })))
  })
})

it('maxTreeDiameter is 2 · ⌈log₂ n⌉', () => {
  expect([1, 2, 3, 4, 5, 25, 64, 65, 100].map(maxTreeDiameter)).toEqual([0, 2, 4, 4, 6, 10, 12, 14, 14])
})

describe('the overlay checks', () => {
  it('blame an asymmetric edge on the node that omits it', () => {
    expect(checkSymmetric(queryTree(asymmetric, 2))).toMatchObject({
      reason: 'asymmetric-edge',
      steps: [{ node: 'n2' }, { node: 'n1', link: { from: 'n1', to: 'n2' }, isCause: true }],
    })
  })

  it('reject a cycle', () => {
    const triangle = reportNeighbors({ n1: [['n2', 'n3']], n2: [['n1', 'n3']], n3: [['n1', 'n2']] })
    expect(checkAcyclic(queryTree(triangle, 3))).toMatchObject({
      reason: 'cycle',
      nodes: ['n2', 'n1', 'n3'],
    })
  })

  it('reject a disconnected graph', () => {
    const twoPairs = reportNeighbors({ n1: [['n2']], n2: [['n1']], n3: [['n4']], n4: [['n3']] })
    expect(checkConnected(queryTree(twoPairs, 4))).toMatchObject({
      reason: 'disconnected',
      nodes: ['n3', 'n4'],
    })
  })

  it('allow 8 neighbors but not 9', () => {
    expect(checkMaxDegree(queryTree(star, 9), 8)).toEqual({ kind: 'holds' })
    expect(checkMaxDegree(queryTree(star, 10), 8)).toMatchObject({ actual: 9, steps: [{ node: 'n1' }] })
  })

  it('allow a diameter of 10 but not 11 with 25 nodes', () => {
    const createLine = (length: number): ProgramMain => {
      const line = nodeIds(length)
      return reportNeighbors(
        Object.fromEntries(
          nodeIds(25).map((id, i) => [
            id,
            // The remaining nodes attach to n2, which doesn't lengthen the path.
            [i < length ? [line[i - 1], line[i + 1]].filter((other) => other !== undefined) : ['n2']],
          ]),
        ),
      )
    }
    expect(checkDiameter(queryTree(createLine(11), 25))).toEqual({ kind: 'holds' })
    expect(checkDiameter(queryTree(createLine(12), 25))).toMatchObject({ expected: 10, actual: 11 })
    expect(checkDiameter(queryTree(chain, 25))).toMatchObject({ expected: 10, actual: 24 })
  })

  it.each([
    ['n2', 'neighbors-not-array'],
    [['n3'], 'unknown-neighbor'],
    [[2], 'unknown-neighbor'],
    [['n1'], 'self-neighbor'],
    [['n2', 'n2'], 'duplicate-neighbor'],
  ])('reject the neighbors %j as %s', (neighbors, reason) => {
    expect(checkNeighborLists(queryTree(reportNeighbors({ n1: [neighbors] }), 2))).toMatchObject({ reason })
  })

  it.each([
    [
      'reject a tree that changes',
      ['n2'],
      { reason: 'tree-changed', message: expect.stringContaining('to ["n2","n3"]') },
    ],
    ['allow the same neighbors in a different order', ['n3', 'n2'], { kind: 'holds' }],
  ])('%s', (_, firstReply, finding) => {
    const run = queryTree(reportNeighbors({ n1: [firstReply, ['n2', 'n3']] }), 3, ['n1', 'n1'])
    expect(checkNeighborLists(run)).toMatchObject(finding)
  })
})

describe("nodes that weren't queried", () => {
  it('have no reported neighbors', () => {
    expect(getReportedNeighbors(queryTree(solution, 3, ['n2']))).toEqual(new Map([['n2', ['n1']]]))
  })

  it("don't cause failures", () => {
    const run = queryTree(asymmetric, 3, ['n1'])
    expect(checkSymmetric(run)).toEqual({ kind: 'holds' })
    expect(checkConnected(run).kind).toBe('skipped')
    expect(checkAcyclic(queryTree(solution, 3, [])).kind).toBe('skipped')
  })
})
