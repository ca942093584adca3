import { describe, expect, it } from 'vitest'
import { checkCostReports } from '../../../../exercises/4-epidemic-crdts/5-kv-benchmark/checks/cost-reports.ts'
import grader from '../../../../exercises/4-epidemic-crdts/5-kv-benchmark/grader.ts'
import { detectDivisionByZero } from '../../../../lib/grading/checks/mistakes/division-by-zero.ts'
import omitsSummaries from '../../../../solutions/4-epidemic-crdts/5-kv-benchmark/mistakes/leaves-out-a-kind.ts'
import { expectFailure } from '../../../support/finding.ts'
import {
  type KvStoreOverrides,
  type KvStoreStats,
  reportRequest,
  reportType,
  runKvStore,
  storeRequests,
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
const check = (overrides: KvStoreOverrides) => checkCostReports(runStore(overrides))
const withReport = (overrideReport: (stats: KvStoreStats) => object): KvStoreOverrides => ({ overrideReport })

describe('checkCostReports', () => {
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
    ['counts-answers-as-gossip', withReport(({ sent, replies }) => ({ total_gossip_msgs: sent + replies }))],
    ['misses-retries', withReport(({ firstSends }) => ({ total_gossip_msgs: firstSends }))],
    ['counts-rounds', withReport(({ rounds }) => ({ total_gossip_msgs: rounds }))],
    ['counts-received', withReport(({ received }) => ({ total_gossip_msgs: received }))],
    ['own-keys-only', withReport(({ writes }) => ({ keys_stored: Math.min(1, writes) }))],
    ['counts-gossiped-writes', withReport(({ writes, lags }) => ({ total_writes: writes + lags.length }))],
    ['constant-report', withReport(() => ({ total_gossip_msgs: 24 }))],
  ]

  it.each(cases)('detects %s', (slug, overrides) => {
    expect(check(overrides).kind).toBe('fails')
    expect(findEvidence(slug, runStore(overrides))).toBeDefined()
  })

  it.each(cases)('does not report %s for other programs', (slug) => {
    expect(findEvidence(slug, runStore({}))).toBeUndefined()
    for (const [other, overrides] of cases) {
      // Every request gets a reply, so counting replies looks the same as counting received requests.
      if (other === slug || (slug === 'counts-received' && other === 'counts-answers-as-gossip')) continue
      expect([other, findEvidence(slug, runStore(overrides))]).toEqual([other, undefined])
    }
  })

  it('does not report constant-report if the reports are close together in time', () => {
    const early = operations.filter(({ at }) => at < 500)
    const overrides = withReport(() => ({ total_gossip_msgs: 24 }))
    const run = runKvStore(overrides, [...early, reportRequest(305, 'n1'), reportRequest(305, 'n2')])
    expect(findEvidence('constant-report', run)).toBeUndefined()
  })

  it('detects division by zero', () => {
    const ratio = {
      requestType: reportType,
      ratioField: 'msgs_per_write',
      denominatorType: storeRequests.writeType,
    }
    const dividesByZero = withReport(({ writes, sent }) => ({ msgs_per_write: sent / writes }))
    expect([...detectDivisionByZero(runStore(dividesByZero), ratio)]).not.toEqual([])
    expect([
      ...detectDivisionByZero(runStore(withReport(() => ({ msgs_per_write: '0.00' }))), ratio),
    ]).toEqual([])
  })

  it('distinguishes an uncounted message type from a constant ratio', () => {
    const run = simulateProgram(omitsSummaries, buildScenarioPlan(grader, 'replicas-5-loss'))
    expect(findEvidence('leaves-out-a-kind', run)).toBeDefined()
    expect(findEvidence('constant-report', run)).toBeUndefined()
  })
})
