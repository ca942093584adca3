import { describe, expect, it } from 'vitest'
import {
  limitsIdleTraffic,
  limitsRepairCost,
} from '../../../../exercises/2-gossip-protocol/4-anti-entropy/checks.ts'
import grader from '../../../../exercises/2-gossip-protocol/4-anti-entropy/grader.ts'
import { applyRule } from '../../../../lib/grading/checks/finding.ts'
import { findCauseStep } from '../../../../lib/grading/checks/steps.ts'
import { partitionInHalf } from '../../../../lib/grading/scenarios/partitions.ts'
import { envelopeBytes } from '../../../../lib/simulator/trace/metrics.ts'
import type { Plan } from '../../../../lib/simulator/trace/plan.ts'
import bucketDigests from '../../../../solutions/2-gossip-protocol/4-anti-entropy/solution.ts'
import { expectFailure } from '../../../support/finding.ts'
import { broadcast, simulateProgram } from '../../../support/run.ts'
import { detectMistakes } from '../../../support/task-grading.ts'
import { createSyncer, type SyncerOptions } from './syncer.ts'

const values = Array.from({ length: 20 }, (_, index) => 1000 + index)
const countDigest = (stored: unknown[]) => stored.length
const plan: Partial<Plan> = {
  operations: values.map((value, index) => broadcast(10, 'n1', value, `c${index + 1}`)),
  until: 6000,
}
const runWith = (options: SyncerOptions, planOverrides: Partial<Plan> = {}) =>
  simulateProgram(createSyncer({ digest: countDigest, ...options }), { ...plan, ...planOverrides })

describe('traffic after convergence', () => {
  it('is not diagnosed when nodes send only digests', () => {
    expect(detectMistakes(grader, runWith({}))).not.toContain('always-full-state')
  })

  it.each([
    ['with every digest', { sendsFullState: true }],
    ['split across messages', { parts: 4 }],
  ])('is diagnosed when the state is sent %s', (_, options) => {
    const run = runWith(options)
    expect(detectMistakes(grader, run)).toContain('always-full-state')
  })

  it('is not diagnosed when digests are unstable', () => {
    let calls = 0
    const run = runWith({ digest: () => calls++ })
    expect(detectMistakes(grader, run)).not.toContain('always-full-state')
  })

  it('is limited per node over the whole window', () => {
    const overhead = envelopeBytes('n1', 'n2', { type: 'peer_digest', digest: '' })
    // Each node sends 25 digests in the 10 s window, so 800 bytes each is exactly the limit.
    const checkDigestsOf = (bytes: number) => {
      const digest = (stored: unknown[]) => String(stored.length).padEnd(bytes - overhead)
      return applyRule(limitsIdleTraffic, runWith({ digest }, { until: 12_000 }))
    }
    expect(checkDigestsOf(800)).toEqual({ kind: 'holds' })
    const failure = expectFailure(checkDigestsOf(801))
    expect(failure).toMatchObject({ reason: 'idle-traffic-too-high', actual: 25 * 801 })
    expect(findCauseStep(failure.steps)?.link).toEqual({ from: 'n1', to: 'n2' })
  })

  it('is not checked if the nodes never converge', () => {
    const run = runWith({ digest: () => 'x'.repeat(1000) }, { loss: 1, until: 12_000 })
    expect(applyRule(limitsIdleTraffic, run)).toEqual({ kind: 'holds' })
  })
})

describe('limitsRepairCost', () => {
  const partitioned: Partial<Plan> = {
    operations: [...(plan.operations ?? []), broadcast(2500, 'n2', 4711, 'c99')],
    faults: [
      { kind: 'partition', name: 'halves', from: 2000, to: 3000, links: partitionInHalf(['n1', 'n2']) },
    ],
  }

  it('derives the limit from the size of a full-state message', () => {
    const stateBytes = envelopeBytes('n1', 'n2', { type: 'sync', messages: [...values, 4711] })
    expect(applyRule(limitsRepairCost, runWith({}, partitioned))).toMatchObject({
      reason: 'repair-too-expensive',
      at: 3000,
      expected: Math.floor(0.2 * stateBytes),
    })
  })

  it('passes within the limit', () => {
    const shared = broadcast(10, 'n1', 'x'.repeat(50_000), 'c98')
    const operations = [shared, ...(partitioned.operations ?? [])]
    const run = simulateProgram(bucketDigests, { ...plan, ...partitioned, operations })
    expect(applyRule(limitsRepairCost, run)).toEqual({ kind: 'holds' })
  })

  it('passes without a partition', () => {
    expect(applyRule(limitsRepairCost, runWith({}))).toEqual({ kind: 'holds' })
  })
})
