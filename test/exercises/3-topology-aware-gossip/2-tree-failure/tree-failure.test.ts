import { describe, expect, it } from 'vitest'
import { checkAckCounts } from '../../../../exercises/3-topology-aware-gossip/2-tree-failure/checks/ack-counts.ts'
import { checkAcksInTime } from '../../../../exercises/3-topology-aware-gossip/2-tree-failure/checks/acks-in-time.ts'
import {
  checkCatchUp,
  checkLiveNodesReached,
} from '../../../../exercises/3-topology-aware-gossip/2-tree-failure/checks/delivery-deadlines.ts'
import {
  checkFallbackCost,
  checkFaultFreeCost,
  checkResendsStop,
} from '../../../../exercises/3-topology-aware-gossip/2-tree-failure/checks/fallback-cost.ts'
import {
  findFailures,
  findOutages,
} from '../../../../exercises/3-topology-aware-gossip/2-tree-failure/checks/outages.ts'
import type { Run } from '../../../../lib/grading/checks/run.ts'
import { findCauseStep } from '../../../../lib/grading/checks/steps.ts'
import type { Node } from '../../../../lib/simulator/node/api.ts'
import type { Fault } from '../../../../lib/simulator/trace/plan.ts'
import acksMissing from '../../../../solutions/3-topology-aware-gossip/2-tree-failure/mistakes/acks-missing.ts'
import toDeadChild from '../../../../solutions/3-topology-aware-gossip/2-tree-failure/mistakes/fallback-only-to-dead-child.ts'
import forwardsFallback from '../../../../solutions/3-topology-aware-gossip/2-tree-failure/mistakes/forwards-the-fallback.ts'
import resendsForever from '../../../../solutions/3-topology-aware-gossip/2-tree-failure/mistakes/resends-forever.ts'
import acksPrematurely from '../../../../solutions/3-topology-aware-gossip/2-tree-failure/mistakes/trusts-the-ack.ts'
import heartbeats from '../../../../solutions/3-topology-aware-gossip/2-tree-failure/variants/heartbeats.js'
import waitsForSubtree from '../../../../solutions/3-topology-aware-gossip/2-tree-failure/variants/waits-for-subtree.ts'
import { expectFailure } from '../../../support/finding.ts'
import type { ProgramMain } from '../../../support/in-process-program.ts'
import { rewriteReplies } from '../../../support/rewrite-replies.ts'
import { crash, crashAfterAck, pause, simulateTree, type TimedBroadcast } from './fixtures.ts'

const values: TimedBroadcast[] = [
  [1100, 'n1', 4242],
  [1150, 'n3', 4343],
]
const runAllChecks = (run: Run) => [
  checkAcksInTime(run).kind,
  checkFaultFreeCost(run).kind,
  checkLiveNodesReached(run, 2000).kind,
  checkAckCounts(run).kind,
  checkFallbackCost(run).kind,
  checkResendsStop(run, 2000).kind,
]

describe.each<[string, Fault[]]>([
  ['nothing fails', []],
  ['a leaf crashes', [crash('n7', 1105)]],
  ['an inner node crashes', [crash('n2', 1105)]],
  ['the root crashes after forwarding its value', [crash('n1', 1160)]],
  ['two nodes crash', [crash('n2', 1050), crash('n5', 1050)]],
  ['a node crashes right after acking', [crashAfterAck('n2')]],
  ['a node pauses briefly', [pause('n2', 1050, 1200)]],
  ['a node pauses past the timeout', [pause('n2', 1050, 2850)]],
  ['a node restarts', [crash('n2', 1050, 1990)]],
])('when %s', (_, faults) => {
  it('correct programs pass every check', () => {
    for (const program of [waitsForSubtree, heartbeats as ProgramMain]) {
      const run = simulateTree(program, values, faults)
      const isFaultFree = findFailures(run).length === 0
      // The first check, ack timing, applies only while all nodes are healthy.
      expect(runAllChecks(run).slice(isFaultFree ? 0 : 1)).toEqual(Array(isFaultFree ? 6 : 5).fill('holds'))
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
    expect(runAllChecks(simulateTree(sendsReceipts, values))).toEqual(Array(6).fill('holds'))
  })
})

describe('outages', () => {
  it('cover the intervals in which a node was down or paused', () => {
    const run = simulateTree(waitsForSubtree, values, [
      crash('n2', 1050, 2000),
      pause('n3', 1200, 1300),
      crash('n4', 1400),
    ])
    expect(findOutages(run).map(({ kind, node, from, to }) => [kind, node, from, to])).toEqual([
      ['down', 'n2', 1050, 2000],
      ['paused', 'n3', 1200, 1300],
      ['down', 'n4', 1400, Number.POSITIVE_INFINITY],
    ])
  })

  it("don't count as failures if they are too short to cause a timeout", () => {
    const run = simulateTree(waitsForSubtree, values, [pause('n2', 1050, 1200), pause('n3', 1050, 2000)])
    expect(findFailures(run).map(({ node }) => node)).toEqual(['n3'])
  })
})

describe('delivery checks', () => {
  it('detect a missing ack', () => {
    const finding = expectFailure(checkAcksInTime(simulateTree(acksMissing, values)))
    expect(finding).toMatchObject({ reason: 'missing-ack', value: 4242 })
    expect(findCauseStep(finding.steps)).toMatchObject({ node: 'n2', link: { from: 'n2', to: 'n1' } })
  })

  it("blame the sender when a crashed node's subtree misses a value", () => {
    const finding = expectFailure(
      checkLiveNodesReached(simulateTree(toDeadChild, values, [crash('n2', 1050)]), 2000),
    )
    expect(finding).toMatchObject({
      reason: 'live-node-missed-value',
      at: 3100,
      actual: { missing: ['n4', 'n5'] },
    })
    expect(finding.steps).toMatchObject([
      { kind: 'crash', at: 1050, node: 'n2' },
      { kind: 'send', at: 1100, node: 'n1', value: 4242 },
      { kind: 'note' },
      { kind: 'send', at: 1100, link: { from: 'n1', to: 'n2' } },
      { kind: 'missing', at: 1600, link: { from: 'n1', to: 'n4' } },
      { kind: 'send', at: 1603, link: { from: 'n1', to: 'n2' } },
    ])
  })

  it('detect a value lost when a node crashes right after acking', () => {
    const finding = expectFailure(
      checkLiveNodesReached(simulateTree(acksPrematurely, values, [crashAfterAck('n2')]), 2000),
    )
    expect(finding.steps).toContainEqual(expect.objectContaining({ kind: 'crash', node: 'n2', at: 1110 }))
    expect(finding.steps).toContainEqual(expect.objectContaining({ link: { from: 'n2', to: 'n4' } }))
  })

  it("detect a restarted node that doesn't catch up", () => {
    const run = simulateTree(waitsForSubtree, values, [crash('n2', 1600, 2500)])
    expect(checkCatchUp(run, 2000)).toMatchObject({ reason: 'no-catch-up', at: 4500 })
  })
})

describe('cost checks', () => {
  it('detect cascading fallbacks', () => {
    const run = simulateTree(forwardsFallback, [[1100, 'n1', 4242]], [crash('n2', 1050)], { size: 10 })
    expect(checkFallbackCost(run)).toMatchObject({ reason: 'fallback-over-budget', expected: 29 })
  })

  it('detect endless resends', () => {
    const run = simulateTree(resendsForever, values, [crash('n2', 1050)])
    expect(checkResendsStop(run, 2000)).toMatchObject({ reason: 'resent-to-crashed-node' })
  })

  it('detect a value that bypasses the tree in a fault-free run', () => {
    const sendsToAll: ProgramMain = (node) => {
      waitsForSubtree(node)
      node.on('broadcast', ({ message }) => {
        for (const peer of node.peers) node.send(peer, { type: 'delivery', message })
        return { type: 'broadcast_ok' }
      })
      node.on('delivery', ({ message }, { src }) => node.send(src, { type: 'broadcast_ack', message }))
    }
    const finding = checkFaultFreeCost(simulateTree(sendsToAll, values))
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
    const finding = checkFaultFreeCost(simulateTree(sendsDuplicates, values))
    expect(finding).toMatchObject({ reason: 'too-many-messages', expected: 6 })
  })
})

/** A correct program, except that `fields` override its replies to one request type. */
const overrideReply = (type: string, fields: object) =>
  rewriteReplies(waitsForSubtree, type, (reply) => ({ ...reply, ...fields }))

describe('checkAckCounts', () => {
  const getFailure = (main: ProgramMain) =>
    expectFailure(checkAckCounts(simulateTree(main, values, [crash('n2', 1050)])))

  it.each<[string, string, object]>([
    ['pending', 'check_acks', { pending: 9 }],
    ['pending', 'check_acks', { pending: 'none' }],
    ['timed_out', 'check_acks', { timed_out: 5 }],
    ['direct_sent', 'check_acks', { direct_sent: 1 }],
    ['total_failures', 'failure_stats', { total_failures: 0 }],
    ['direct_deliveries', 'failure_stats', { direct_deliveries: 0 }],
  ])('rejects a wrong %s', (field, type, fields) => {
    expect(getFailure(overrideReply(type, fields))).toMatchObject({
      reason: 'wrong-counter',
      expected: { field },
    })
  })

  it.each<[string, Fault[], string, object]>([
    ['timeout', [crash('n2', 1050)], 'n2', { kind: 'note', at: 1600 }],
    ['ack', [], 'n3', { kind: 'deliver', link: { from: 'n3', to: 'n1' } }],
  ])('shows the send and the %s that ended it if pending is too high', (_, faults, to, ending) => {
    const leaks: ProgramMain = (node) => {
      const start = node.now()
      rewriteReplies(waitsForSubtree, 'check_acks', (reply) =>
        node.id === 'n1' && node.now() - start > 1800 ? { ...reply, pending: 1 } : reply,
      )(node)
    }
    const { steps } = expectFailure(checkAckCounts(simulateTree(leaks, values.slice(0, 1), faults)))
    expect(steps[0]).toMatchObject({ kind: 'send', at: 1100, link: { from: 'n1', to } })
    expect(steps).toContainEqual(expect.objectContaining({ ...ending, value: 4242 }))
  })

  it.each([
    [0, 'holds'],
    [1, 'holds'],
    [2, 'holds'],
    [3, 'fails'],
  ])('with a batch of two values sent back to their origin, a count of %i %s', (count, kind) => {
    const sendsBatch: ProgramMain = (node) => {
      waitsForSubtree(node)
      let total = 0
      node.on('batch', () => {})
      node.on('failure_stats', () => ({
        type: 'failure_stats_ok',
        total_failures: 0,
        direct_deliveries: total,
      }))
      node.after(1300, () => {
        if (node.id !== 'n7') return
        node.send('n1', { type: 'batch', values: [4242, 4343] })
        total = count
      })
    }
    const run = simulateTree(sendsBatch, [
      [1100, 'n1', 4242],
      [1150, 'n1', 4343],
    ])
    expect(checkAckCounts(run).kind).toBe(kind)
  })

  it('lists one step for each timeout that it counted', () => {
    const { steps, expected } = getFailure(overrideReply('failure_stats', { total_failures: 0 }))
    expect(steps.slice(0, -1)).toMatchObject([
      { link: { from: 'n1', to: 'n2' }, value: 4242 },
      { link: { from: 'n1', to: 'n2' }, value: 4343 },
    ])
    expect(expected).toMatchObject({ max: 2 })
  })

  it('shows the uncounted messages before the wrong reply', () => {
    const { steps } = getFailure(overrideReply('failure_stats', { direct_deliveries: 0 }))
    expect(steps.slice(-2)).toMatchObject([
      { kind: 'send', link: { from: 'n1' } },
      { node: 'n1', isCause: true },
    ])
  })

  it('requires the totals to grow by the amounts that check_acks reports', () => {
    const underreports = overrideReply('check_acks', { timed_out: 0 })
    // The comparison needs a `failure_stats` right before and after the call.
    const run = simulateTree(underreports, [[1200, 'n1', 4242]], [crash('n2', 1050)], {
      polls: [
        { from: 1000, everyMs: 9000, rounds: [[{ type: 'tree_info' }]] },
        {
          from: 1103,
          everyMs: 700,
          rounds: [[{ type: 'failure_stats' }, { type: 'check_acks' }, { type: 'failure_stats' }]],
        },
      ],
    })
    expect(checkAckCounts(run)).toMatchObject({
      reason: 'inconsistent-totals',
      expected: 0,
      actual: 1,
    })
  })
})
