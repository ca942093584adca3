import { describe, expect, it } from 'vitest'
import {
  getPeriods,
  keepsInterval,
  sendsOnlyRounds,
} from '../../../../exercises/2-gossip-protocol/3-gossip-timer/grader/checks.ts'
import { applyRule } from '../../../../lib/rules/checks/finding.ts'
import type { Plan } from '../../../../lib/simulator/trace/plan.ts'
import { expectFailure } from '../../../support/finding.ts'
import {
  baseGossipPlan,
  configure,
  createGossiper,
  type GossiperOverrides,
} from '../../../support/gossiper.ts'
import { simulateProgram } from '../../../support/run.ts'

const runWith = (overrides: GossiperOverrides, plan: Partial<Plan>) =>
  simulateProgram(createGossiper(overrides), { ...baseGossipPlan, ...plan })
const checkInterval = (overrides: GossiperOverrides, plan: Partial<Plan> = {}) =>
  applyRule(keepsInterval, runWith(overrides, plan))
const checkIdle = (overrides: GossiperOverrides, plan: Partial<Plan>) =>
  applyRule(sendsOnlyRounds, runWith(overrides, plan))
const slower: Partial<Plan> = { operations: [configure(1000, 'n1', 2, 500)] }

describe('keepsInterval', () => {
  it.each<[string, Partial<Plan>]>([
    ['a regular timer', {}],
    ['a reconfigured timer', slower],
    ['a node that starts late', { faults: [{ kind: 'crash', node: 'n2', at: 1, restartAt: 1750 }] }],
    ['a slightly shorter interval from the start', { operations: [configure(0, 'n1', 2, 180)] }],
    ['a slightly longer interval from the start', { operations: [configure(0, 'n1', 2, 220)] }],
  ])('accepts %s', (_, plan) => {
    expect(checkInterval({}, plan)).toEqual({ kind: 'holds' })
  })

  it('allows a 10% deviation', () => {
    const check = (ms: number) =>
      checkInterval({ ignoresInterval: true }, { operations: [configure(1000, 'n1', 2, ms)] })
    expect(check(182)).toEqual({ kind: 'holds' })
    expect(check(181).kind).toBe('fails')
  })

  it('rejects a node without a timer', () => {
    expect(checkInterval({ noTimer: true })).toMatchObject({
      reason: 'missing-round',
      at: expect.closeTo(220),
    })
  })

  it('rejects a timer that ignores a shorter interval', () => {
    const finding = checkInterval({ ignoresInterval: true }, { operations: [configure(1010, 'n1', 2, 100)] })
    expect(finding).toMatchObject({
      reason: 'late-round',
      steps: [{ at: 1010 }, { kind: 'missing', node: 'n1', at: 1120 }, { at: 1200 }],
    })
  })

  it('rejects a timer that ignores a longer interval after convergence', () => {
    const finding = checkInterval({ ignoresInterval: true }, { ...slower, until: 4000 })
    expect(finding).toMatchObject({ reason: 'early-round', at: 1400, expected: 450, actual: 200 })
  })

  it('allows extra pushes while values are still spreading', () => {
    const eager: GossiperOverrides = {
      onSync: (node) => void node.after(3, () => node.send('n1', { type: 'gossip_sync' })),
    }
    const spreading = { operations: baseGossipPlan.operations ?? [], until: 600 }
    expect(checkInterval(eager, spreading)).toEqual({ kind: 'holds' })
  })
})

describe('sendsOnlyRounds', () => {
  const fanouts = [configure(10, 'n1', 1, 200), configure(12, 'n2', 9, 200)]

  it.each<[string, Partial<Plan>]>([
    ['regular rounds', {}],
    ['the configured fanout, capped at the peer count', { operations: fanouts }],
  ])('accepts %s', (_, plan) => {
    expect(checkIdle({}, plan)).toEqual({ kind: 'holds' })
  })

  it.each<[string, GossiperOverrides, string]>([
    ['too few peers', { selectPeers: (node) => node.peers.slice(0, 1) }, 'wrong-round-size'],
    ['the same peer twice', { selectPeers: () => ['n2', 'n2'] }, 'duplicate-target'],
    ['a message to the node itself', { selectPeers: () => ['n1', 'n2'] }, 'sent-to-self'],
    [
      'an extra message per round',
      { onRound: (node) => node.send('n2', { type: 'hello' }) },
      'unexpected-message-type',
    ],
    [
      'an extra message per sync',
      { onSync: (node, src) => node.send(src, { type: 'extra' }) },
      'unexpected-message-type',
    ],
  ])('rejects %s', (_, overrides, reason) => {
    expect(checkIdle(overrides, { operations: [] })).toMatchObject({ reason })
  })

  it('rejects a round that is short because the peer list ran out', () => {
    const queues = new Map<string, string[]>()
    const roundRobin: GossiperOverrides = {
      selectPeers: (node, fanout) => {
        const queue = queues.get(node.id) ?? []
        if (queue.length === 0) queue.push(...node.peers)
        queues.set(node.id, queue)
        return queue.splice(0, fanout)
      },
    }
    const failure = expectFailure(
      checkIdle(roundRobin, { nodes: ['n1', 'n2', 'n3', 'n4', 'n5', 'n6'], operations: [] }),
    )
    expect(failure).toMatchObject({
      reason: 'wrong-round-size',
      expected: 2,
      actual: 1,
      steps: [{ link: { from: 'n1', to: 'n6' } }],
    })
  })
})

const listPeriods = (plan: Partial<Plan>) =>
  getPeriods(simulateProgram(createGossiper(), { ...baseGossipPlan, ...plan })).map(
    ({ node, intervalMs, start, end }) => [node, intervalMs, start.at, end.at, start.kind === 'start'],
  )

describe('getPeriods', () => {
  it('uses the defaults until a client changes them', () => {
    expect(listPeriods({ operations: [configure(1000, 'n2', 3, 500)] })).toEqual([
      ['n1', 200, 0, 5000, true],
      ['n2', 200, 0, 1000, true],
      ['n2', 500, 1000, 5000, false],
      ['n3', 200, 0, 5000, true],
    ])
  })

  it('resets to the defaults after a crash', () => {
    expect(
      listPeriods({
        nodes: ['n1'],
        operations: [configure(1000, 'n1', 3, 500)],
        faults: [{ kind: 'crash', node: 'n1', at: 2000, restartAt: 3000 }],
      }),
    ).toEqual([
      ['n1', 200, 0, 1000, true],
      ['n1', 500, 1000, 2000, false],
      ['n1', 200, 3000, 5000, true],
    ])
  })
})
