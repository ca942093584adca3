import { describe, expect, it } from 'vitest'
import {
  converges,
  findPercentile,
  neverReverts,
  readsMatchStore,
  reportsDelaySummary,
  reportsDelays,
  reportsExactCounts,
  writesAreVisible,
} from '../../../../exercises/4-epidemic-crdts/5-kv-benchmark/grader/checks.ts'
import grader from '../../../../exercises/4-epidemic-crdts/5-kv-benchmark/grader/grader.ts'
import { storesOnlyWrittenValues } from '../../../../exercises/shared/stores.ts'
import { applyRule } from '../../../../lib/rules/checks/finding.ts'
import { findCauseStep } from '../../../../lib/rules/checks/steps.ts'
import omitsSummaries from '../../../../solutions/4-epidemic-crdts/5-kv-benchmark/mistakes/uncounted-message-type.ts'
import { expectFailure } from '../../../support/finding.ts'
import type { ProgramMain } from '../../../support/in-process-program.ts'
import {
  isolateN3,
  type KvStoreOverrides,
  type KvStoreStats,
  readKey,
  reportRequest,
  runKvStore,
  write,
} from '../../../support/kv-store.ts'
import { simulateProgram } from '../../../support/run.ts'
import { buildScenarioPlan, createEvidenceFinder } from '../../../support/task-grading.ts'

const twoWrites = [write(1000, 'n1', 'x', 1001), write(1100, 'n2', 'x', 1002)]
const partitioned = { faults: isolateN3(500, 2000) }

describe('converges', () => {
  it('accepts replicas that agree 5 s after the last write', () => {
    expect(applyRule(converges, runKvStore({}, twoWrites))).toEqual({ kind: 'holds' })
  })

  it('measures from the heal if that is later', () => {
    expect(applyRule(converges, runKvStore({ resendAfterMs: 5500 }, twoWrites, partitioned))).toEqual({
      kind: 'holds',
    })
  })

  it('is skipped without writes, or if the run is too short', () => {
    expect(applyRule(converges, runKvStore({}, [readKey(100, 'n1', 'x')])).kind).toBe('skipped')
    expect(applyRule(converges, runKvStore({}, twoWrites, { until: 3000 })).kind).toBe('skipped')
  })

  it('points at a dropped message that was never resent', () => {
    const failure = expectFailure(applyRule(converges, runKvStore({}, twoWrites, partitioned)))
    expect(failure).toMatchObject({ reason: 'not-converged', at: 7000, expected: 1002, actual: undefined })
    expect(failure.steps[1]).toMatchObject({ at: 1100, link: { from: 'n2', to: 'n3' } })
    expect(findCauseStep(failure.steps)).toMatchObject({ kind: 'missing', link: { from: 'n2', to: 'n3' } })
  })

  it('points at a node that received the write but kept its own value', () => {
    const neverReplaces = { wins: () => false, resendAfterMs: 3000 }
    const operations = [write(1000, 'n3', 'x', 1003), ...twoWrites]
    const failure = expectFailure(applyRule(converges, runKvStore(neverReplaces, operations, partitioned)))
    // n1 and n2 agree on 1001, but a client overwrote that on n2. Only n3 has a value that may win.
    expect(failure).toMatchObject({ reason: 'not-converged', expected: 1003, actual: 1001 })
    expect(failure.steps.slice(-2)).toMatchObject([
      { kind: 'deliver', at: 4010, link: { from: 'n3', to: 'n1' } },
      { kind: 'missing', node: 'n1' },
    ])
  })

  it('points at an overwrite that was never sent, even if the older write was stored last', () => {
    let writes = 0
    const sendsFirstWrite: KvStoreOverrides = { selectPeers: (node) => (writes++ === 0 ? node.peers : []) }
    const overwrite = [write(1000, 'n1', 'x', 1001), write(1005, 'n1', 'x', 1002)]
    const failure = expectFailure(applyRule(converges, runKvStore(sendsFirstWrite, overwrite)))
    expect(failure).toMatchObject({ expected: 1002, actual: 1001 })
    expect(findCauseStep(failure.steps)).toMatchObject({ kind: 'missing', link: { from: 'n1', to: 'n2' } })
  })

  it('points at a node that discarded the value', () => {
    const tiedWrites = [write(1000, 'n1', 'x', 1001), write(1000, 'n2', 'x', 1002)]
    const { steps } = expectFailure(applyRule(converges, runKvStore({ wins: () => true }, tiedWrites)))
    expect(steps.at(-1)).toMatchObject({ kind: 'forget', at: 1010, isCause: true })
  })

  it('rejects changes after the deadline', () => {
    const late = expectFailure(
      applyRule(converges, runKvStore({ resendAfterMs: 7000 }, twoWrites, partitioned)),
    )
    expect(late.reason).toBe('not-converged')
    const flapping = { wins: () => true, resendAfterMs: 8000 }
    const finding = expectFailure(applyRule(converges, runKvStore(flapping, twoWrites)))
    expect(finding).toMatchObject({ reason: 'changed-after-deadline', steps: [{ at: 9010, node: 'n2' }] })
  })
})

describe('stored values', () => {
  const check = (overrides: KvStoreOverrides, operations = twoWrites) =>
    applyRule(neverReverts, runKvStore(overrides, operations))

  it('accepts a last-writer-wins store', () => {
    expect(check({})).toEqual({ kind: 'holds' })
  })

  it('lets either of two concurrent writes win', () => {
    const lowestWins = {
      wins: (incoming: { value: unknown }, stored: { value: unknown }) =>
        Number(incoming.value) < Number(stored.value),
    }
    expect(check(lowestWins, [write(1000, 'n1', 'x', 1), write(1005, 'n2', 'x', 2)])).toEqual({
      kind: 'holds',
    })
  })

  it('rejects ending on an overwritten value', () => {
    expect(check({ wins: () => false })).toMatchObject({
      reason: 'overwritten-value-kept',
      expected: 1002,
      actual: 1001,
    })
  })

  it('rejects temporarily reverting to a replaced value', () => {
    const finding = check({ wins: () => true, resendAfterMs: 300 })
    expect(finding).toMatchObject({ reason: 'value-reverted', at: 1310, expected: 1002, actual: 1001 })
  })

  it('rejects a value that was never written', () => {
    const run = runKvStore({ overrideRead: () => ({ type: 'bench_read_ok', value: 7 }) }, twoWrites)
    expect(applyRule(storesOnlyWrittenValues, run)).toMatchObject({ reason: 'phantom-value', actual: 7 })
  })

  it('rejects losing a key on every node', () => {
    expect(check({ shouldStore: () => false })).toMatchObject({ reason: 'key-lost' })
  })
})

describe('writesAreVisible', () => {
  it('accepts visible writes', () => {
    const operations = [...twoWrites, write(1100, 'n2', 'x', 1003), write(1200, 'n2', 'y', 1)]
    expect(applyRule(writesAreVisible, runKvStore({ wins: () => true }, operations))).toEqual({
      kind: 'holds',
    })
  })

  it('rejects a write that is acknowledged but not stored', () => {
    const finding = applyRule(writesAreVisible, runKvStore({ wins: () => false }, twoWrites))
    expect(finding).toMatchObject({ reason: 'write-not-visible', at: 1100, expected: 1002, actual: 1001 })
  })
})

describe('readsMatchStore', () => {
  const reads = [readKey(100, 'n1', 'x'), ...twoWrites, readKey(1200, 'n3', 'x')]
  const check = (overrides: KvStoreOverrides) => applyRule(readsMatchStore, runKvStore(overrides, reads))

  it('accepts the stored value, or error 20 for a missing key', () => {
    expect(check({})).toEqual({ kind: 'holds' })
  })

  it('rejects a read that differs from the observed state', () => {
    let readCount = 0
    const inconsistent = {
      overrideRead: () => (readCount++ % 2 === 0 ? { type: 'bench_read_ok', value: 1 } : undefined),
    }
    expect(check(inconsistent)).toMatchObject({ reason: 'inconsistent-read' })
  })

  it('rejects an empty reply for a missing key', () => {
    const empty = {
      overrideRead: (stored?: object) => (stored === undefined ? { type: 'bench_read_ok' } : undefined),
    }
    expect(check(empty)).toMatchObject({ reason: 'unreadable-state' })
  })
})

const findEvidence = createEvidenceFinder(grader)

const nodes = ['n1', 'n2', 'n3']
const countedRequests = [
  ...nodes.map((node) => reportRequest(10, node)),
  write(100, 'n1', 'x', 1001),
  reportRequest(105, 'n1'),
  write(200, 'n1', 'x', 1002),
  write(300, 'n2', 'y', 1003),
  ...nodes.map((node) => reportRequest(1010, node)),
]
const runStore = (overrides: KvStoreOverrides) =>
  runKvStore({ resendAfterMs: 400, acksGossip: true, ...overrides }, countedRequests)
const checkCounts = (overrides: KvStoreOverrides) => applyRule(reportsExactCounts, runStore(overrides))
const withReport = (overrideReport: (stats: KvStoreStats) => object): KvStoreOverrides => ({ overrideReport })

describe('reportsExactCounts', () => {
  it('counts retries but not replies', () => {
    expect(checkCounts({})).toEqual({ kind: 'holds' })
  })

  it('lists the messages that it counted', () => {
    const { steps } = expectFailure(checkCounts(withReport(() => ({ total_gossip_msgs: 0 }))))
    const sends = steps.filter(({ link }) => link !== undefined)
    expect(sends.map(({ link }) => link)).toEqual([
      { from: 'n1', to: 'n2' },
      { from: 'n1', to: 'n3' },
    ])
  })

  it('ignores messages that a node sends to itself', () => {
    expect(checkCounts({ sendsToSelf: true })).toEqual({ kind: 'holds' })
  })

  it('allows a 1% rounding error in the ratio', () => {
    const rounding = withReport(({ writes, sent }) => ({ msgs_per_write: writes && (sent / writes) * 1.009 }))
    expect(checkCounts(rounding)).toEqual({ kind: 'holds' })
    expect(
      checkCounts(withReport(({ writes, sent }) => ({ msgs_per_write: writes && (sent / writes) * 1.02 })))
        .kind,
    ).toBe('fails')
  })

  it.each([
    ['total_writes', 7, 'wrong-total-writes'],
    ['total_gossip_msgs', 3, 'wrong-total-gossip-msgs'],
    ['keys_stored', 1, 'wrong-keys-stored'],
    ['msgs_per_write', 1, 'wrong-msgs-per-write'],
    ['total_writes', '0', 'wrong-total-writes'],
  ])('rejects %s: %j', (field, actual, reason) => {
    expect(checkCounts(withReport(() => ({ [field]: actual })))).toMatchObject({
      reason,
      expected: 0,
      actual,
    })
  })
})

describe('counting mistakes', () => {
  const cases: [string, KvStoreOverrides][] = [
    ['uncounted-retries', withReport(({ firstSends }) => ({ total_gossip_msgs: firstSends }))],
    ['counts-rounds', withReport(({ rounds }) => ({ total_gossip_msgs: rounds }))],
    [
      'counts-replicated-writes',
      withReport(({ writes, delays }) => ({ total_writes: writes + delays.length })),
    ],
  ]

  it.each(cases)('detects %s', (slug, overrides) => {
    expect(checkCounts(overrides).kind).toBe('fails')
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

const writes = Array.from({ length: 20 }, (_, index) => write(100 + 50 * index, 'n1', `k${index}`, index))
const delayRequests = [
  reportRequest(10, 'n2'),
  ...writes,
  reportRequest(505, 'n2'),
  reportRequest(2000, 'n1'),
  reportRequest(2000, 'n2'),
]
const checkDelay = (overrideReport: (stats: KvStoreStats) => object) =>
  applyRule(
    reportsDelays,
    runKvStore({ overrideReport }, delayRequests, { latency: { kind: 'uniform', min: 5, max: 40 } }),
  )
const summarize = ({ delays }: KvStoreStats) => ({
  p50: findPercentile(delays, 50),
  p95: findPercentile(delays, 95),
  max: findPercentile(delays, 100),
})

describe('reportsDelays', () => {
  it('accepts the true delay of writes from other nodes', () => {
    expect(checkDelay((stats) => ({ convergence_ms: summarize(stats) }))).toEqual({ kind: 'holds' })
  })

  it('allows an error of 2 ms, and of one rank for percentiles', () => {
    const upperMedian = ({ delays }: KvStoreStats) =>
      delays.toSorted((a, b) => a - b)[Math.floor(0.5 * delays.length)] ?? 0
    const approximate = (stats: KvStoreStats) => ({
      ...summarize(stats),
      p50: upperMedian(stats),
      max: Math.round(summarize(stats).max),
    })
    expect(checkDelay((stats) => ({ convergence_ms: approximate(stats) }))).toEqual({ kind: 'holds' })
  })

  it.each(['p50', 'p95', 'max'] as const)('rejects a wrong %s', (field) => {
    const wrong = (stats: KvStoreStats) => ({
      ...summarize(stats),
      [field]: stats.delays.length === 0 ? 0 : 300,
    })
    const finding = checkDelay((stats) => ({ convergence_ms: wrong(stats) }))
    expect(finding).toMatchObject({ reason: `wrong-delay-${field}`, at: 505, actual: 300 })
  })

  it('rejects zero delay once writes have arrived', () => {
    const zeros = { p50: 0, p95: 0, max: 0 }
    const failure = expectFailure(checkDelay(() => ({ convergence_ms: zeros })))
    expect(failure).toMatchObject({ reason: 'wrong-delay-p50', at: 505, actual: 0 })
    expect(failure.expected).toBeGreaterThan(5)
  })

  it.each([[undefined], [3], [[1, 2, 3]], [{ p50: 0, p95: 0 }]])(
    'rejects the malformed summary %j',
    (summary) => {
      const run = runKvStore({ overrideReport: () => ({ convergence_ms: summary }) }, delayRequests)
      expect(applyRule(reportsDelaySummary, run)).toMatchObject({ reason: 'missing-delay-summary' })
    },
  )

  describe('when one batch stores a write and then replaces it', () => {
    const checkMax = (max: number) => {
      const sendsOneBatch: ProgramMain = (node) => {
        const values: number[] = []
        node.on('bench_write', ({ value }) => {
          if (values.push(value) === 2) node.send('n2', { type: 'batch', values })
          return { type: 'bench_write_ok' }
        })
        node.on('batch', (body) => void values.push(...body.values))
        node.on('bench_read', () => {
          if (values.length === 0) throw node.error(20)
          return { type: 'bench_read_ok', value: values.at(-1) }
        })
        node.on('bench_report', () => ({
          type: 'bench_report_ok',
          convergence_ms: { p50: 10, p95: 10, max },
        }))
      }
      const { plan } = runKvStore({}, [
        write(100, 'n1', 'x', 1001),
        write(400, 'n1', 'x', 1002),
        reportRequest(500, 'n2'),
      ])
      return applyRule(reportsDelays, simulateProgram(sendsOneBatch, plan)).kind
    }

    it('accepts a report with or without that write', () => {
      expect([checkMax(10), checkMax(310)]).toEqual(['holds', 'holds'])
    })

    it('rejects a longer delay than either write had', () => {
      expect(checkMax(400)).toBe('fails')
    })
  })
})

describe('a report in a run with unobserved keys', () => {
  const writes = ['x', 'y', 'z'].map((key, index) => write(1000, 'n1', key, 1001 + index))
  const runReporting = (report: object) =>
    runKvStore(
      { overrideReport: () => report },
      [...writes, readKey(2000, 'n2', 'y'), reportRequest(2001, 'n2')],
      {
        observe: { request: { type: 'bench_read' }, reply: 'bench_read_ok', field: 'value', keys: ['x'] },
        latency: { kind: 'constant', ms: 50 },
      },
    )

  it('counts at least the keys that were observed or read, and at most the keys that were written', () => {
    const kinds = [1, 2, 3, 4].map(
      (count) => applyRule(reportsExactCounts, runReporting({ keys_stored: count })).kind,
    )
    expect(kinds).toEqual(['fails', 'holds', 'holds', 'fails'])
  })

  it('has a maximum of at least the longest observed delay', () => {
    const kinds = [47, 50, 500].map(
      (max) => applyRule(reportsDelays, runReporting({ convergence_ms: { max } })).kind,
    )
    expect(kinds).toEqual(['fails', 'holds', 'holds'])
  })
})
