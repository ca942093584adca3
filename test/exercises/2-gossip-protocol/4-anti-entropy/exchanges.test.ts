import { describe, expect, it } from 'vitest'
import { beginsOften } from '../../../../exercises/2-gossip-protocol/4-anti-entropy/checks/exchange-pace.ts'
import { learnsBothWays } from '../../../../exercises/2-gossip-protocol/4-anti-entropy/checks/learns-both-ways.ts'
import { asksAndNeverTells } from '../../../../exercises/2-gossip-protocol/4-anti-entropy/mistakes/asks-and-never-tells.ts'
import { oneWayMerge } from '../../../../exercises/2-gossip-protocol/4-anti-entropy/mistakes/one-way-merge.ts'
import { transferredCountsAll } from '../../../../exercises/2-gossip-protocol/4-anti-entropy/mistakes/transferred-counts-all.ts'
import type { Plan } from '../../../../lib/simulator/trace/plan.ts'
import { expectFailure } from '../../../support/finding.ts'
import { broadcast, simulateProgram } from '../../../support/run.ts'
import { syncer, type Ways } from './syncer.ts'

const nodes = ['n1', 'n2', 'n3', 'n4', 'n5', 'n6', 'n7', 'n8']
const plan: Partial<Plan> = {
  nodes,
  operations: nodes.map((node, index) => broadcast(10 + index, node, 100 + index, `c${index + 1}`)),
  until: 6000,
}
const ran = (ways: Ways) => simulateProgram(syncer(ways), plan)

describe('learning both ways', () => {
  it('holds where both sides of an exchange learn', () => {
    expect(learnsBothWays(ran({}))).toEqual({ kind: 'holds' })
    expect(oneWayMerge.evidence(ran({}))).toBeUndefined()
  })

  it('holds where nodes answer a moment later', () => {
    expect(learnsBothWays(ran({ slowMs: 5 }))).toEqual({ kind: 'holds' })
  })

  it('fails where the one who begins learns nothing', () => {
    expect(expectFailure(learnsBothWays(ran({ selfless: true }))).message).toMatch(
      /^\d+ exchanges taught somebody something, and never the node that had begun it learned from it: the first was begun by n1, and at 430 ms n2 learned 1 value from it\. Whoever begins one must also take what the other holds more\.$/,
    )
    expect(oneWayMerge.evidence(ran({ selfless: true }))).toMatch(
      /each time the node that had begun it learned nothing/,
    )
  })

  it('fails where the one who is asked learns nothing', () => {
    expect(expectFailure(learnsBothWays(ran({ selfish: true }))).message).toMatch(
      /never the node that was asked learned from it/,
    )
    expect(oneWayMerge.evidence(ran({ selfish: true }))).toBeUndefined()
    expect(asksAndNeverTells.evidence(ran({ selfish: true }))).toMatch(/taught the node that had begun it/)
  })

  it('is not judged by a few exchanges', () => {
    const few = simulateProgram(syncer({ selfless: true }), {
      ...plan,
      nodes: ['n1', 'n2'],
      operations: [broadcast(10, 'n1', 1)],
    })
    expect(learnsBothWays(few)).toEqual({ kind: 'holds' })
  })
})

describe('the pace of exchanges', () => {
  it('holds every 400 ms', () => {
    expect(beginsOften(ran({}), 500)).toEqual({ kind: 'holds' })
  })

  it('fails every 600 ms', () => {
    expect(expectFailure(beginsOften(ran({ everyMs: 600 }), 500)).message).toBe(
      'n1 started at 0 ms. Its first exchange was due by 500 ms: each node begins one at least every 500 ms, of its own accord; it came at 600 ms.',
    )
  })

  it('fails where they end', () => {
    expect(expectFailure(beginsOften(ran({ everyMs: 10_000 }), 500)).message).toMatch(/; none came\.$/)
  })
})

describe('what a digest_sync brings', () => {
  const sync = (at: number, remote_messages: number[] | null) => ({
    ...{ at, client: `c${at}`, node: 'n1' },
    body: { type: 'digest_sync', remote_digest: '?', remote_messages },
  })
  const synced = (ways: Ways) =>
    simulateProgram(syncer(ways), {
      nodes: ['n1'],
      operations: [broadcast(5, 'n1', 9), sync(10, [1, 2]), sync(20, [2, 3]), sync(30, null)],
    })

  it('is kept and counted', () => {
    expect(oneWayMerge.evidence(synced({}))).toBeUndefined()
    expect(transferredCountsAll.evidence(synced({}))).toBeUndefined()
  })

  it('is seen not to be kept', () => {
    expect(oneWayMerge.evidence(synced({ forgetful: true }))).toBe(
      'At 10 ms n1 got a "digest_sync" with [1,2] in remote_messages. It answered with its own values, and never knew 1 and 2 afterwards; nor did it keep any other value that came so.',
    )
  })

  it('is kept by a node that loses only some of it', () => {
    expect(oneWayMerge.evidence(synced({ keeps: (value) => value !== 1 }))).toBeUndefined()
  })

  it('is seen to be counted whole', () => {
    expect(transferredCountsAll.evidence(synced({ transferred: (_, all) => all }))).toBe(
      'At 20 ms n1 got a "digest_sync" with 2 values, of which it knew 1. It answered transferred 2; so many came, and fewer were new.',
    )
  })

  it('may be counted wrongly in another way', () => {
    expect(transferredCountsAll.evidence(synced({ transferred: () => 9 }))).toBeUndefined()
  })
})
