import { describe, expect, it } from 'vitest'
import { findPercentile, reportsLag } from '../../../../exercises/4-epidemic-crdts/5-kv-benchmark/checks.ts'
import { applyRule } from '../../../../lib/grading/checks/finding.ts'
import { expectFailure } from '../../../support/finding.ts'
import { type KvStoreStats, reportRequest, runKvStore, write } from '../../../support/kv-store.ts'

const writes = Array.from({ length: 20 }, (_, index) => write(100 + 50 * index, 'n1', `k${index}`, index))
const operations = [
  reportRequest(10, 'n2'),
  ...writes,
  reportRequest(505, 'n2'),
  reportRequest(2000, 'n1'),
  reportRequest(2000, 'n2'),
]
const check = (overrideReport: (stats: KvStoreStats) => object) =>
  applyRule(
    reportsLag,
    runKvStore({ overrideReport }, operations, { latency: { kind: 'uniform', min: 5, max: 40 } }),
  )
const summarize = ({ lags }: KvStoreStats) => ({
  p50: findPercentile(lags, 50),
  p95: findPercentile(lags, 95),
  max: findPercentile(lags, 100),
})

describe('reportsLag', () => {
  it('accepts the true lag of writes from other nodes', () => {
    expect(check((stats) => ({ convergence_ms: summarize(stats) }))).toEqual({ kind: 'holds' })
  })

  it('allows an error of 2 ms, and of one rank for percentiles', () => {
    const upperMedian = ({ lags }: KvStoreStats) =>
      lags.toSorted((a, b) => a - b)[Math.floor(0.5 * lags.length)] ?? 0
    const approximate = (stats: KvStoreStats) => ({
      ...summarize(stats),
      p50: upperMedian(stats),
      max: Math.round(summarize(stats).max),
    })
    expect(check((stats) => ({ convergence_ms: approximate(stats) }))).toEqual({ kind: 'holds' })
  })

  it.each(['p50', 'p95', 'max'] as const)('rejects a wrong %s', (field) => {
    const wrong = (stats: KvStoreStats) => ({
      ...summarize(stats),
      [field]: stats.lags.length === 0 ? 0 : 300,
    })
    const finding = check((stats) => ({ convergence_ms: wrong(stats) }))
    expect(finding).toMatchObject({ reason: `wrong-lag-${field}`, at: 505, actual: 300 })
  })

  it('rejects zero lag once writes have arrived', () => {
    const zeros = { p50: 0, p95: 0, max: 0 }
    const failure = expectFailure(check(() => ({ convergence_ms: zeros })))
    expect(failure).toMatchObject({ reason: 'wrong-lag-p50', at: 505, actual: 0 })
    expect(failure.expected).toBeGreaterThan(5)
  })

  it.each([{}, { convergence_ms: 3 }, { convergence_ms: [1, 2, 3] }, { convergence_ms: { p50: 0, p95: 0 } }])(
    'rejects the malformed report %j',
    (fields) => {
      expect(check(() => fields).kind).toBe('fails')
    },
  )
})
