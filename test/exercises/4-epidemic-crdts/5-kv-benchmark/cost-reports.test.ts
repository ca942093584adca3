import { describe, expect, it } from 'vitest'
import { reportsExactCounts } from '../../../../exercises/4-epidemic-crdts/5-kv-benchmark/checks.ts'
import grader from '../../../../exercises/4-epidemic-crdts/5-kv-benchmark/grader.ts'
import { applyRule } from '../../../../lib/grading/checks/finding.ts'
import omitsSummaries from '../../../../solutions/4-epidemic-crdts/5-kv-benchmark/mistakes/uncounted-message-type.ts'
import { expectFailure } from '../../../support/finding.ts'
import {
  type KvStoreOverrides,
  type KvStoreStats,
  reportRequest,
  runKvStore,
  write,
} from '../../../support/kv-store.ts'
import { simulateProgram } from '../../../support/run.ts'
import { buildScenarioPlan, createEvidenceFinder } from '../../../support/task-grading.ts'

const findEvidence = createEvidenceFinder(grader)

const nodes = ['n1', 'n2', 'n3']
const operations = [
  ...nodes.map((node) => reportRequest(10, node)),
  write(100, 'n1', 'x', 1001),
  reportRequest(105, 'n1'),
  write(200, 'n1', 'x', 1002),
  write(300, 'n2', 'y', 1003),
  ...nodes.map((node) => reportRequest(1010, node)),
]
const runStore = (overrides: KvStoreOverrides) =>
  runKvStore({ resendAfterMs: 400, acksGossip: true, ...overrides }, operations)
const check = (overrides: KvStoreOverrides) => applyRule(reportsExactCounts, runStore(overrides))
const withReport = (overrideReport: (stats: KvStoreStats) => object): KvStoreOverrides => ({ overrideReport })

describe('reportsExactCounts', () => {
  it('counts retries but not replies', () => {
    expect(check({})).toEqual({ kind: 'holds' })
  })

  it('lists the messages that it counted', () => {
    const { steps } = expectFailure(check(withReport(() => ({ total_gossip_msgs: 0 }))))
    const sends = steps.filter(({ link }) => link !== undefined)
    expect(sends.map(({ link }) => link)).toEqual([
      { from: 'n1', to: 'n2' },
      { from: 'n1', to: 'n3' },
    ])
  })

  it('ignores messages that a node sends to itself', () => {
    expect(check({ sendsToSelf: true })).toEqual({ kind: 'holds' })
  })

  it('allows a 1% rounding error in the ratio', () => {
    const rounding = withReport(({ writes, sent }) => ({ msgs_per_write: writes && (sent / writes) * 1.009 }))
    expect(check(rounding)).toEqual({ kind: 'holds' })
    expect(
      check(withReport(({ writes, sent }) => ({ msgs_per_write: writes && (sent / writes) * 1.02 }))).kind,
    ).toBe('fails')
  })

  it.each([
    ['total_writes', 7, 'wrong-total-writes'],
    ['total_gossip_msgs', 3, 'wrong-total-gossip-msgs'],
    ['keys_stored', 1, 'wrong-keys-stored'],
    ['msgs_per_write', 1, 'wrong-msgs-per-write'],
    ['total_writes', '0', 'wrong-total-writes'],
  ])('rejects %s: %j', (field, actual, reason) => {
    expect(check(withReport(() => ({ [field]: actual })))).toMatchObject({ reason, expected: 0, actual })
  })
})

describe('counting mistakes', () => {
  const cases: [string, KvStoreOverrides][] = [
    ['uncounted-retries', withReport(({ firstSends }) => ({ total_gossip_msgs: firstSends }))],
    ['counts-rounds', withReport(({ rounds }) => ({ total_gossip_msgs: rounds }))],
    ['counts-replicated-writes', withReport(({ writes, lags }) => ({ total_writes: writes + lags.length }))],
  ]

  it.each(cases)('detects %s', (slug, overrides) => {
    expect(check(overrides).kind).toBe('fails')
    expect(findEvidence(slug, runStore(overrides))).toBeDefined()
  })

  it.each(cases)('does not report %s for other programs', (slug) => {
    expect(findEvidence(slug, runStore({}))).toBeUndefined()
    for (const [other, overrides] of cases) {
      if (other === slug) continue
      expect([other, findEvidence(slug, runStore(overrides))]).toEqual([other, undefined])
    }
  })

  it('detects division by zero', () => {
    const dividesByZero = withReport(({ writes, sent }) => ({ msgs_per_write: sent / writes }))
    expect(findEvidence('division-by-zero', runStore(dividesByZero))).toBeDefined()
    const formatsZero = withReport(() => ({ msgs_per_write: '0.00' }))
    expect(findEvidence('division-by-zero', runStore(formatsZero))).toBeUndefined()
  })

  it('detects an uncounted message type', () => {
    const run = simulateProgram(omitsSummaries, buildScenarioPlan(grader, 'replicas-5-loss'))
    expect(findEvidence('uncounted-message-type', run)).toBeDefined()
  })
})
