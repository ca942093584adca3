import { describe, expect, it } from 'vitest'
import grader from '../../../../exercises/4-epidemic-crdts/5-kv-benchmark/grader.ts'
import type { Run } from '../../../../lib/rules/checks/run.ts'
import { isolateN3, type KvStoreOverrides, runKvStore, write } from '../../../support/kv-store.ts'
import { createEvidenceFinder } from '../../../support/task-grading.ts'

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
