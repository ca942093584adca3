import { describe, expect, it } from 'vitest'
import {
  acksInTime,
  avoidsResends,
  catchesUp,
  crossesEachEdgeOnce,
  findOutages,
  reachesLiveNodes,
} from '../../../../exercises/3-topology-aware-gossip/2-tree-failure/grader/checks.ts'
import grader from '../../../../exercises/3-topology-aware-gossip/2-tree-failure/grader/grader.ts'
import { applyRule } from '../../../../lib/rules/checks/finding.ts'
import { findCauseStep } from '../../../../lib/rules/checks/steps.ts'
import type { Body, Node } from '../../../../lib/simulator/node/api.ts'
import type { Fault } from '../../../../lib/simulator/trace/plan.ts'
import solution from '../../../../solutions/3-topology-aware-gossip/2-tree-failure/solution.ts'
import heartbeats from '../../../../solutions/3-topology-aware-gossip/2-tree-failure/variants/heartbeats.js'
import waitsForSubtree from '../../../../solutions/3-topology-aware-gossip/2-tree-failure/variants/waits-for-subtree.ts'
import { crash, pause } from '../../../simulator/fixtures.ts'
import { expectFailure } from '../../../support/finding.ts'
import type { ProgramMain } from '../../../support/in-process-program.ts'
import { setUpMutants } from '../../../support/mutants.ts'
import { encodesValues, installBroadcastHandlers } from '../../../support/programs.ts'
import { detectMistakes, findFailedChecks } from '../../../support/task-grading.ts'
import { simulateTree, type TimedBroadcast } from './fixtures.ts'

const loadTask = await setUpMutants()

/** The solution, without the messages that `isDropped` selects. */
const dropSends =
  (isDropped: (dest: string, body: Body) => boolean): ProgramMain =>
  (node) => {
    const send: Node['send'] = (dest, body) => {
      if (!isDropped(dest, body)) node.send(dest, body)
    }
    solution({ ...node, send })
  }
const acksMissing = dropSends((_, { type }) => type === 'broadcast_ack')
const toDeadChild = dropSends((dest, { type }) => type === 'direct' && dest !== 'n2')

const crashAfterAck = (node: string): Fault => ({
  kind: 'crash-after-sending',
  node,
  type: 'broadcast_ack',
  from: 1000,
})

const values: TimedBroadcast[] = [
  [1100, 'n1', 4242],
  [1150, 'n3', 4343],
]
describe.each<[string, Fault[]]>([
  ['nothing fails', []],
  ['a leaf crashes', [crash('n7', 1105)]],
  ['an inner node crashes', [crash('n2', 1105)]],
  ['two nodes crash', [crash('n2', 1050), crash('n5', 1050)]],
  ['a node crashes right after acking', [crashAfterAck('n2')]],
  ['a node pauses briefly', [pause('n2', 1050, 1200)]],
  ['a node pauses past the timeout', [pause('n2', 1050, 2850)]],
  ['a node restarts', [crash('n2', 1050, 1990)]],
])('when %s', (_, faults) => {
  it('correct programs reach every live node, and show no mistakes', () => {
    for (const program of [solution, waitsForSubtree, heartbeats as ProgramMain]) {
      const run = simulateTree(program, values, faults, { scenario: 'crash' })
      expect(applyRule(reachesLiveNodes, run)).toEqual({ kind: 'holds' })
      expect(detectMistakes(grader, run)).toEqual([])
    }
  })
})

describe("a custom ack to the value's sender", () => {
  it("doesn't count toward the message limit, regardless of its type", () => {
    const sendsReceipts: ProgramMain = (node) => {
      const send: Node['send'] = (dest, body) => {
        node.send(dest, body)
        if (body.type === 'broadcast_ack') node.send(dest, { type: 'receipt', message: body.message })
      }
      waitsForSubtree({ ...node, send })
    }
    expect(applyRule(crossesEachEdgeOnce, simulateTree(sendsReceipts, values))).toEqual({ kind: 'holds' })
  })
})

it("rejects reported neighbors that don't form a tree", () => {
  const reportsAllPeers: ProgramMain = (node) => {
    solution(node)
    node.on('tree_info', () => ({ type: 'tree_info_ok', neighbors: node.peers }))
  }
  expect(findFailedChecks(grader, simulateTree(reportsAllPeers, values, [], { scenario: 'crash' }))).toEqual([
    'spanning-tree',
  ])
})

describe('outages', () => {
  it('cover the intervals in which a node was down or paused', () => {
    const run = simulateTree(waitsForSubtree, values, [
      crash('n2', 1050, 2000),
      pause('n3', 1200, 1300),
      crash('n4', 1400),
    ])
    expect(findOutages(run).map(({ kind, node, from, to }) => [kind, node, from, to])).toEqual([
      ['crash', 'n2', 1050, 2000],
      ['pause', 'n3', 1200, 1300],
      ['crash', 'n4', 1400, Number.POSITIVE_INFINITY],
    ])
  })
})

describe('delivery checks', () => {
  it('detect a missing ack', () => {
    const finding = expectFailure(applyRule(acksInTime, simulateTree(acksMissing, values)))
    expect(finding).toMatchObject({ reason: 'missing-ack', value: 4242 })
    expect(findCauseStep(finding.steps)).toMatchObject({ kind: 'missing', node: 'n2' })
  })

  it("blame the sender when a crashed node's subtree misses a value", () => {
    const finding = expectFailure(
      applyRule(reachesLiveNodes, simulateTree(toDeadChild, values, [crash('n2', 1050)])),
    )
    expect(finding).toMatchObject({
      reason: 'live-node-missed-value',
      at: 3100,
      actual: { missing: ['n5', 'n6', 'n7'] },
    })
    expect(finding.steps).toMatchObject([
      { kind: 'crash', at: 1050, node: 'n2' },
      { kind: 'send', at: 1100, node: 'n1', value: 4242 },
      { kind: 'note' },
      { kind: 'send', at: 1100, link: { from: 'n1', to: 'n2' } },
      { kind: 'send', at: 1600, link: { from: 'n1', to: 'n2' } },
      { kind: 'missing', at: 1600, link: { from: 'n1', to: 'n5' } },
    ])
  })

  it('detect a value lost when a node crashes right after acking', () => {
    const finding = expectFailure(
      applyRule(reachesLiveNodes, simulateTree(toDeadChild, values, [crashAfterAck('n2')])),
    )
    expect(finding.steps).toContainEqual(expect.objectContaining({ kind: 'crash', node: 'n2', at: 1110 }))
    expect(finding.steps).toContainEqual(expect.objectContaining({ link: { from: 'n2', to: 'n5' } }))
  })

  it("detect a restarted node that doesn't catch up", () => {
    const run = simulateTree(waitsForSubtree, values, [crash('n2', 1600, 2500)])
    expect(applyRule(catchesUp, run)).toMatchObject({ reason: 'no-catch-up', at: 4500 })
  })

  it("don't require a node to catch up while another is paused", () => {
    const run = simulateTree(waitsForSubtree, values, [crash('n2', 1600, 2500), pause('n1', 2520, 4000)])
    expect(applyRule(catchesUp, run)).toEqual({ kind: 'holds' })
  })
})

it('withholds the star for restarts if a leaf gets nothing from a neighbor that restarted too', async () => {
  const { gradeMutant } = await loadTask('3.2')
  const relay = "node.send(neighbor, { type: 'recovered', messages })"
  const runs = [1001, 1002, 1003, 1004, 1005, 1006].map((seed) => `restart-pairs:${seed}`).join(' ')
  const listKinds = async (replacement: string) =>
    (await gradeMutant('variants/stars.ts', relay, replacement, runs)).map(
      ({ run }) => applyRule(catchesUp, run).kind,
    )
  expect(await listKinds('')).toContain('fails')
  expect(await listKinds(relay)).not.toContain('fails')
})

describe('cost checks', () => {
  it('detect resends to healthy nodes when a leaf crashes', () => {
    const check = (main: ProgramMain) =>
      applyRule(avoidsResends, simulateTree(main, values, [crash('n7', 1050)]))
    expect(check(waitsForSubtree)).toMatchObject({ reason: 'resent-known-value' })
    expect(check(solution)).toEqual({ kind: 'holds' })
  })

  it('allow resends unless the only failure is one permanent crash', () => {
    for (const faults of [[pause('n7', 1050, 2850)], [crash('n7', 1050), crash('n6', 1050)]])
      expect(applyRule(avoidsResends, simulateTree(waitsForSubtree, values, faults)).kind).toBe('skipped')
  })

  it('detect a value that is encoded in a string', () => {
    expect(applyRule(crossesEachEdgeOnce, simulateTree(encodesValues, values))).toMatchObject({
      reason: 'encoded-value',
    })
  })

  it('detect a value that bypasses the tree in a fault-free run', () => {
    const sendsToAll: ProgramMain = (node) => {
      waitsForSubtree(node)
      installBroadcastHandlers(node, (message) => {
        for (const peer of node.peers) node.send(peer, { type: 'delivery', message })
      })
    }
    const finding = applyRule(crossesEachEdgeOnce, simulateTree(sendsToAll, values))
    expect(finding).toMatchObject({ reason: 'off-tree-edge' })
  })

  it('detect a value that crosses an edge twice', () => {
    const sendsDuplicates: ProgramMain = (node) => {
      waitsForSubtree(node)
      node.on('delivery', () => {})
      node.every(700, () => {
        if (node.id === 'n1') node.send('n2', { type: 'delivery', message: 4242 })
      })
    }
    const finding = applyRule(crossesEachEdgeOnce, simulateTree(sendsDuplicates, values))
    expect(finding).toMatchObject({ reason: 'too-many-messages', expected: 6 })
  })
})

describe('a resend to a node that has acked', () => {
  const explain = (main: ProgramMain) =>
    expectFailure(applyRule(crossesEachEdgeOnce, simulateTree(main, [[1100, 'n1', 4242]]))).steps

  it('is blamed on the ack if that went to another node, and stopped there', () => {
    const steps = explain((node) =>
      solution({ ...node, send: (dest, body) => node.send(node.id === 'n5' ? 'n2' : dest, body) }),
    )
    expect(findCauseStep(steps)?.link).toEqual({ from: 'n5', to: 'n2' })
  })

  it('is blamed on the resender if it ignored the ack', () => {
    const steps = explain((node) => {
      solution(node)
      node.filter(({ src }) => src !== 'n5')
    })
    expect(steps[0]?.link).toEqual({ from: 'n5', to: 'n1' })
    expect(findCauseStep(steps)?.link).toEqual({ from: 'n1', to: 'n5' })
  })
})
