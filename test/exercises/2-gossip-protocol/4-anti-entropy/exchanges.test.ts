import { describe, expect, it } from 'vitest'
import { checkExchangeInterval } from '../../../../exercises/2-gossip-protocol/4-anti-entropy/checks/exchange-interval.ts'
import { checkPushPull } from '../../../../exercises/2-gossip-protocol/4-anti-entropy/checks/push-pull.ts'
import { pullWithoutPush } from '../../../../exercises/2-gossip-protocol/4-anti-entropy/mistakes/asks-and-never-tells.ts'
import { oneWayMerge } from '../../../../exercises/2-gossip-protocol/4-anti-entropy/mistakes/one-way-merge.ts'
import { transferredCountsAll } from '../../../../exercises/2-gossip-protocol/4-anti-entropy/mistakes/transferred-counts-all.ts'
import type { Plan } from '../../../../lib/simulator/trace/plan.ts'
import { broadcast, simulateProgram } from '../../../support/run.ts'
import { createSyncer, type SyncerOptions } from './syncer.ts'

const nodes = ['n1', 'n2', 'n3', 'n4', 'n5', 'n6', 'n7', 'n8']
const plan: Partial<Plan> = {
  nodes,
  operations: nodes.map((node, index) => broadcast(10 + index, node, 100 + index, `c${index + 1}`)),
  until: 6000,
}
const runWith = (options: SyncerOptions) => simulateProgram(createSyncer(options), plan)

describe('checkPushPull', () => {
  it('passes when both sides learn', () => {
    expect(checkPushPull(runWith({}))).toEqual({ kind: 'holds' })
    expect(oneWayMerge.evidence(runWith({}))).toBeUndefined()
  })

  it('passes when responses are delayed', () => {
    expect(checkPushPull(runWith({ delayMs: 5 }))).toEqual({ kind: 'holds' })
  })

  it('fails when the initiator never learns', () => {
    const run = runWith({ pushOnly: true })
    expect(checkPushPull(run)).toMatchObject({
      reason: 'push-only',
      steps: [
        { node: 'n1', isCause: true },
        { kind: 'learn', node: 'n2', at: 430 },
      ],
    })
    expect(oneWayMerge.evidence(run)).toBeDefined()
  })

  it('fails when the responder never learns', () => {
    const run = runWith({ pullOnly: true })
    expect(checkPushPull(run)).toMatchObject({ reason: 'pull-only' })
    expect(oneWayMerge.evidence(run)).toBeUndefined()
    expect(pullWithoutPush.evidence(run)).toBeDefined()
  })

  it('passes when there are too few exchanges', () => {
    const run = simulateProgram(createSyncer({ pushOnly: true }), {
      ...plan,
      nodes: ['n1', 'n2'],
      operations: [broadcast(10, 'n1', 1)],
    })
    expect(checkPushPull(run)).toEqual({ kind: 'holds' })
  })
})

describe('checkExchangeInterval', () => {
  it('accepts an exchange every 400 ms', () => {
    expect(checkExchangeInterval(runWith({}), 500)).toEqual({ kind: 'holds' })
  })

  it('rejects an exchange every 600 ms', () => {
    expect(checkExchangeInterval(runWith({ everyMs: 600 }), 500)).toMatchObject({
      reason: 'late-exchange',
      at: 500,
      actual: 600,
    })
  })

  it('rejects a node that never initiates an exchange', () => {
    expect(checkExchangeInterval(runWith({ everyMs: 10_000 }), 500)).toMatchObject({
      reason: 'missing-exchange',
    })
  })
})

describe('digest_sync mistake detection', () => {
  const sync = (at: number, remote_messages: number[] | null) => ({
    at,
    client: `c${at}`,
    node: 'n1',
    body: { type: 'digest_sync', remote_digest: '?', remote_messages },
  })
  const runSyncs = (options: SyncerOptions) =>
    simulateProgram(createSyncer(options), {
      nodes: ['n1'],
      operations: [broadcast(5, 'n1', 9), sync(10, [1, 2]), sync(20, [2, 3]), sync(30, null)],
    })

  it('detects nothing in a correct program', () => {
    expect(oneWayMerge.evidence(runSyncs({}))).toBeUndefined()
    expect(transferredCountsAll.evidence(runSyncs({}))).toBeUndefined()
  })

  it('detects one-way-merge when no value is stored', () => {
    expect(oneWayMerge.evidence(runSyncs({ shouldStore: () => false }))).toBeDefined()
  })

  it('does not report one-way-merge when some values are stored', () => {
    expect(oneWayMerge.evidence(runSyncs({ shouldStore: (value) => value !== 1 }))).toBeUndefined()
  })

  it('detects transferred-counts-all', () => {
    expect(transferredCountsAll.evidence(runSyncs({ transferred: (_, total) => total }))).toBeDefined()
  })

  it('does not report transferred-counts-all for other wrong counts', () => {
    expect(transferredCountsAll.evidence(runSyncs({ transferred: () => 9 }))).toBeUndefined()
  })
})
