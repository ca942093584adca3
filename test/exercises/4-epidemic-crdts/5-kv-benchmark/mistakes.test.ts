import { describe, expect, it } from 'vitest'
import grader from '../../../../exercises/4-epidemic-crdts/5-kv-benchmark/grader/grader.ts'
import type { Run } from '../../../../lib/rules/checks/run.ts'
import measuresFromTimestamp from '../../../../solutions/4-epidemic-crdts/5-kv-benchmark/mistakes/measures-from-timestamp.ts'
import {
  isolateN3,
  type KvStoreOverrides,
  reportRequest,
  runKvStore,
  write,
} from '../../../support/kv-store.ts'
import { runPlan } from '../../../support/run.ts'
import { createEvidenceFinder, findFailedChecks } from '../../../support/task-grading.ts'

const findEvidence = createEvidenceFinder(grader)

const createDetector = (slug: string) => (run: Run) => findEvidence(slug, run) !== undefined

const tied = [write(1000, 'n1', 'x', 1001), write(1000, 'n2', 'x', 1002)]
const staggered = [write(1000, 'n1', 'x', 1001), write(1005, 'n2', 'x', 1002)]
const partitioned = { faults: isolateN3(500, 2000) }
const noTieBreaker: KvStoreOverrides = { wins: (incoming, stored) => incoming.at > stored.at }

describe('fire-and-forget', () => {
  const isDetected = createDetector('fire-and-forget')

  it('is detected when a dropped write is never resent', () => {
    expect(isDetected(runKvStore({}, staggered.slice(0, 1), partitioned))).toBe(true)
  })

  it('is not detected when the write is resent, or delivered and rejected', () => {
    expect(isDetected(runKvStore({ resendAfterMs: 3000 }, staggered, partitioned))).toBe(false)
    expect(isDetected(runKvStore(noTieBreaker, tied))).toBe(false)
    const neverReplaces: KvStoreOverrides = {
      wins: () => false,
      selectPeers: (node) => node.peers.slice(0, 1),
    }
    expect(isDetected(runKvStore(neverReplaces, staggered))).toBe(false)
  })
})

describe('measures-from-timestamp', () => {
  it('explains times that a burst of writes made too short', () => {
    const burst = [1, 2, 3, 4, 5, 6].map((value) => write(1000, 'n1', 'x', value))
    const { plan } = runKvStore({}, [...burst, reportRequest(2000, 'n3')])
    const run = runPlan(measuresFromTimestamp, { ...plan, scenario: 'tied-writes' })
    expect(findFailedChecks(grader, run)).toEqual(['convergence-time'])
    expect(findEvidence('measures-from-timestamp', run)).toBeDefined()
  })

  it('is not detected in a store that takes no samples', () => {
    const overrideReport = () => ({ convergence_ms: { p50: 0, p95: 0, max: 0 } })
    const run = runKvStore({ overrideReport }, [...staggered, reportRequest(2000, 'n3')])
    expect(findEvidence('measures-from-timestamp', run)).toBeUndefined()
  })
})
