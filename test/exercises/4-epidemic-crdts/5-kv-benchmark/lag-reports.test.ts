import { describe, expect, it } from 'vitest'
import { lagsAgree } from '../../../../exercises/4-epidemic-crdts/5-kv-benchmark/checks/lag-reports.ts'
import { computePercentiles } from '../../../../lib/simulator/trace/store-metrics.ts'
import { expectFailure } from '../../../support/finding.ts'
import {
  buildStorePlan,
  createKvStore,
  type KvStoreStats,
  reportRequest,
  reportType,
  storeRequests,
  write,
} from '../../../support/kv-store.ts'
import { simulateProgram } from '../../../support/run.ts'

const writes = Array.from({ length: 20 }, (_, index) => write(100 + 50 * index, 'n1', `k${index}`, index))
const plan = buildStorePlan(
  [
    reportRequest(10, 'n2'),
    ...writes,
    reportRequest(505, 'n2'),
    reportRequest(2000, 'n1'),
    reportRequest(2000, 'n2'),
  ],
  {
    latency: { kind: 'uniform', min: 5, max: 40 },
  },
)
const judged = (tells: (stats: KvStoreStats) => object) =>
  lagsAgree(simulateProgram(createKvStore({ overrideReport: tells }), plan), reportType, storeRequests, 2)
const lags = ({ lags }: KvStoreStats) => computePercentiles(lags)

describe('times of convergence', () => {
  it('agree where they are those of writes that came from other nodes', () => {
    expect(judged((stats) => ({ convergence_ms: lags(stats) }))).toEqual({ kind: 'holds' })
  })

  it('may be off by 2 ms, and percentiles by one place', () => {
    const next = ({ lags }: KvStoreStats) =>
      lags.toSorted((a, b) => a - b)[Math.floor(0.5 * lags.length)] ?? 0
    const near = (stats: KvStoreStats) => ({
      ...lags(stats),
      p50: next(stats),
      max: Math.round(lags(stats).max),
    })
    expect(judged((stats) => ({ convergence_ms: near(stats) }))).toEqual({ kind: 'holds' })
  })

  it.each(['p50', 'p95', 'max'] as const)('are wrong with another %s', (field) => {
    const wrong = (stats: KvStoreStats) => ({ ...lags(stats), [field]: stats.lags.length === 0 ? 0 : 300 })
    const { message, at } = expectFailure(judged((stats) => ({ convergence_ms: wrong(stats) })))
    expect(message).toContain(`its convergence_ms.${field} was 300.`)
    expect(at).toBe(505)
  })

  it('are not 0 where writes came', () => {
    const none = { p50: 0, p95: 0, max: 0 }
    expect(expectFailure(judged(() => ({ convergence_ms: none }))).message).toContain(
      '8 writes of other nodes',
    )
  })

  it.each([{}, { convergence_ms: 3 }, { convergence_ms: [1, 2, 3] }, { convergence_ms: { p50: 0, p95: 0 } }])(
    'are not told by %j',
    (fields) => {
      expect(judged(() => fields).kind).toBe('fails')
    },
  )
})
