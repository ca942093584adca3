import { describe, expect, it } from 'vitest'
import {
  countCopies,
  sendsCopyToEveryNode,
  sendsNoRedundantCopy,
  usesOnlyTreeEdges,
} from '../../../../exercises/3-topology-aware-gossip/1-tree-broadcast/grader/checks.ts'
import grader from '../../../../exercises/3-topology-aware-gossip/1-tree-broadcast/grader/grader.ts'
import { applyRule } from '../../../../lib/rules/checks/finding.ts'
import type { Run } from '../../../../lib/rules/checks/run.ts'
import { findCauseStep } from '../../../../lib/rules/checks/steps.ts'
import { nodeIds } from '../../../../lib/rules/scenarios/topologies.ts'
import type { Node } from '../../../../lib/simulator/node/api.ts'
import type { Value } from '../../../../lib/simulator/protocol/message.ts'
import type { PlannedOperation } from '../../../../lib/simulator/trace/plan.ts'
import oneWay from '../../../../solutions/3-topology-aware-gossip/1-tree-broadcast/mistakes/one-way-forwarding.ts'
import solution from '../../../../solutions/3-topology-aware-gossip/1-tree-broadcast/solution.ts'
import batching from '../../../../solutions/3-topology-aware-gossip/1-tree-broadcast/variants/tree-by-joins.ts'
import { expectFailure } from '../../../support/finding.ts'
import type { ProgramMain } from '../../../support/in-process-program.ts'
import { encodesValues, installBroadcastHandlers } from '../../../support/programs.ts'
import { broadcast, request, simulateProgram } from '../../../support/run.ts'
import { diagnoseProgram } from '../../../support/task-grading.ts'

/** Forwards values to all other nodes, although its `tree_info` replies describe a star around n1. */
const flood =
  ({ echoes = false, deduplicates = true } = {}) =>
  (node: Node) => {
    const seen = new Set<Value>()
    node.on('broadcast', ({ message }, { src }) => {
      const peers = deduplicates && seen.has(message) ? [] : node.peers
      seen.add(message)
      for (const peer of peers) if (echoes || peer !== src) node.send(peer, { type: 'broadcast', message })
      return { type: 'broadcast_ok' }
    })
    node.on('topology', () => ({ type: 'topology_ok' }))
    node.on('tree_info', () => ({ type: 'tree_info_ok', neighbors: node.id === 'n1' ? node.peers : ['n1'] }))
    node.on('read', () => ({ type: 'read_ok', messages: [...seen] }))
  }

/** Broadcasts one value per node, 3 ms apart, and requests `tree_info` before, during and after. */
function simulate(main: ProgramMain, size: number, extraOperations: PlannedOperation[] = []) {
  const nodes = nodeIds(size)
  const requestTreeInfo = (at: number) =>
    nodes.map((node) => request(at, node, 'tree_info', `c9${at}${node.slice(1)}`))
  const values = nodes.map((node, index) => broadcast(200 + 3 * index, node, 4000 + index, `c${index + 1}`))
  const topology = Object.fromEntries(nodes.map((node) => [node, []]))
  const operations = [
    ...requestTreeInfo(100),
    ...values,
    ...extraOperations,
    ...requestTreeInfo(215),
    ...requestTreeInfo(900),
  ]
  return simulateProgram(main, { nodes, topology, operations, until: 2000 })
}

describe.each([
  ['one value per message', solution],
  ['batched values', batching],
])('a correct program with %s', (_, main) => {
  it('shows no mistakes in large clusters', () => {
    expect(diagnoseProgram(grader, ['grid-25', 'line-25', 'star-100'], main)).toEqual([])
  })

  it.each([1, 2, 3, 10])('passes all copy checks with %i nodes', (size) => {
    const run = simulate(main, size)
    expect(countCopies(run)).toBe(size * (size - 1))
    const findings = [applyRule(sendsOneCopyPerNode, run), applyRule(usesOnlyTreeEdges, run)]
    expect(findings).toEqual([{ kind: 'holds' }, { kind: 'holds' }])
  })
})

const sendsOneCopyPerNode = (run: Run) => [...sendsNoRedundantCopy(run), ...sendsCopyToEveryNode(run)]

describe('duplicate copies', () => {
  it('detects a copy that arrives over a second path', () => {
    expect(applyRule(sendsOneCopyPerNode, simulate(flood(), 3))).toMatchObject({
      reason: 'duplicate-copy',
      at: 210,
      value: 4000,
      expected: 2,
      actual: 4,
      steps: [
        { link: { from: 'n1', to: 'n3' } },
        { link: { from: 'n1', to: 'n2' } },
        { link: { from: 'n2', to: 'n3' }, isCause: true },
      ],
    })
  })

  it('detects an echo to the origin', () => {
    const { reason, steps } = expectFailure(
      applyRule(sendsOneCopyPerNode, simulate(flood({ echoes: true }), 2)),
    )
    expect(reason).toBe('duplicate-copy')
    expect(findCauseStep(steps)).toMatchObject({ at: 210, link: { from: 'n2', to: 'n1' }, value: 4000 })
  })

  it('detects a resend after a repeated broadcast', () => {
    const run = simulate(flood({ deduplicates: false }), 2, [broadcast(500, 'n1', 4000, 'c7')])
    expect(applyRule(sendsOneCopyPerNode, run)).toMatchObject({
      reason: 'duplicate-copy',
      steps: [{ at: 200 }, { at: 500, kind: 'deliver' }, { at: 500, link: { from: 'n1', to: 'n2' } }],
    })
  })
})

describe('missing copies', () => {
  it('detects a value that was never sent', () => {
    const failure = expectFailure(applyRule(sendsOneCopyPerNode, simulate(oneWay, 2)))
    expect(failure).toMatchObject({ reason: 'missing-copy', at: 203, value: 4001 })
    expect(findCauseStep(failure.steps)).toMatchObject({ kind: 'missing', link: { from: 'n2', to: 'n1' } })
  })

  it("doesn't count a value encoded in a string as a copy", () => {
    expect(applyRule(sendsOneCopyPerNode, simulate(encodesValues, 2))).toMatchObject({
      reason: 'missing-copy',
      steps: [{ link: { from: 'n1', to: 'n2' } }, { kind: 'learn', node: 'n2', at: 210 }],
    })
  })
})

it('detects a value sent outside the reported tree', () => {
  expect(expectFailure(applyRule(usesOnlyTreeEdges, simulate(flood(), 3)))).toMatchObject({
    reason: 'off-tree-edge',
    steps: [{ at: 203, link: { from: 'n2', to: 'n3' }, value: 4001 }],
  })
})

it('treats a retried request as one copy', () => {
  const retries = (node: Node) => {
    const seen = installBroadcastHandlers(node, (message) => {
      const send = () => void node.rpc('n2', { type: 'gossip', message }, { timeoutMs: 300 }).catch(() => {})
      send()
      node.after(300, send)
    })
    node.on('gossip', ({ message }) => void seen.add(message))
  }
  const run = simulateProgram(retries, { operations: [broadcast(100, 'n1', 4242)], until: 2000 })
  expect(run.messages()).toHaveLength(2)
  expect(applyRule(sendsOneCopyPerNode, run)).toEqual({ kind: 'holds' })
})
