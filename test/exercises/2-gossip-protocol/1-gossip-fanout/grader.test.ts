import { describe, expect, it } from 'vitest'
import {
  forwardsOnce,
  readsReceivedValues,
} from '../../../../exercises/2-gossip-protocol/1-gossip-fanout/grader/checks.ts'
import grader from '../../../../exercises/2-gossip-protocol/1-gossip-fanout/grader/grader.ts'
import { applyRule } from '../../../../lib/rules/checks/finding.ts'
import { findCauseStep } from '../../../../lib/rules/checks/steps.ts'
import type { Node } from '../../../../lib/simulator/node/api.ts'
import { createRng } from '../../../../lib/simulator/random.ts'
import { chiSquareCriticalValue, pearsonChiSquare } from '../../../../lib/theory/statistics/chi-square.ts'
import { getCheck, measureFailureRate } from '../../../support/failure-rate.ts'
import { expectFailure } from '../../../support/finding.ts'
import { computeMoments } from '../../../support/moments.ts'
import { broadcast, read, simulateProgram } from '../../../support/run.ts'
import { buildScenarioPlan, loadBuggyPrograms } from '../../../support/task-grading.ts'
import { buildMeshPlan, createForwarder, type PeerSelector, selectFirst, selectRandom } from './forwarder.ts'

const buggyProgram = await loadBuggyPrograms('2-gossip-protocol/1-gossip-fanout')

const sampleAllPeers: PeerSelector = (node, _, value) => selectRandom(2)(node, '', value)

describe('the five-node scenario', () => {
  it.each([
    ['fixed peers', createForwarder(selectFirst(2)), 'uniform-peers'],
    ['sampling with replacement', buggyProgram('samples-with-replacement'), 'forward-once'],
    ['echoes', createForwarder(sampleAllPeers), 'forward-once'],
    ['missing deduplication', createForwarder(selectRandom(2), { forwardsDuplicates: true }), 'forward-once'],
  ])('catches %s in every run', (_, main, checkId) => {
    const { evaluate } = getCheck(grader, checkId)
    expect(measureFailureRate(grader, main, 'mesh-5', evaluate, 6)).toBe(1)
  })

  it('highlights the link in the direction of an echo', () => {
    const run = simulateProgram(createForwarder(sampleAllPeers), buildScenarioPlan(grader, 'mesh-5'))
    const { reason, steps, value } = expectFailure(applyRule(forwardsOnce, run))
    const receipt = steps.find(({ kind }) => kind === 'deliver')?.link
    expect(reason).toBe('echo-to-source')
    expect(findCauseStep(steps)).toMatchObject({
      kind: 'send',
      node: receipt?.to,
      link: { from: receipt?.to, to: receipt?.from },
      value,
    })
  })
})

it.each([
  ['missing-value', []],
  ['phantom-value', [42, 7]],
  ['duplicate-value', [42, 42]],
])('rejects a read with a %s', (reason, messages) => {
  const main = (node: Node) => {
    node.on('broadcast', () => ({ type: 'broadcast_ok' }))
    node.on('read', () => ({ type: 'read_ok', messages }))
  }
  const run = simulateProgram(main, buildMeshPlan(1, [broadcast(100, 'n1', 42), read(200, 'n1')]))
  expect(applyRule(readsReceivedValues, run)).toMatchObject({ reason })
})

// Models five nodes that each receive 80 values, a fifth of them from clients, and forward each to two eligible peers.
describe('the false positive rate of the peer uniformity test', () => {
  const random = createRng(1, 'draws of waves')
  const degreesOfFreedom = 5 * 3

  const statistic = () => {
    let sum = 0
    for (let node = 0; node < 5; node++) {
      const row = { counts: [0, 0, 0, 0], expected: [0, 0, 0, 0] }
      for (let value = 0; value < 80; value++) {
        const source = Math.floor(random() * 5)
        const candidates = [0, 1, 2, 3].filter((peer) => peer !== source)
        for (const peer of candidates) row.expected[peer] = (row.expected[peer] ?? 0) + 2 / candidates.length
        for (let pick = 0; pick < 2; pick++) {
          const [peer = 0] = candidates.splice(Math.floor(random() * candidates.length), 1)
          row.counts[peer] = (row.counts[peer] ?? 0) + 1
        }
      }
      sum += pearsonChiSquare(row.counts, row.expected)
    }
    return sum
  }

  it('is far below the nominal 10⁻⁷', () => {
    const { mean, stdDev } = computeMoments(Array.from({ length: 4000 }, statistic))
    // Sampling without replacement scales the mean by ½ for 2 of 3 candidates, and by ⅔ for 2 of 4.
    expect(mean / degreesOfFreedom).toBeCloseTo(0.8 * 0.5 + 0.2 * (2 / 3), 1)
    // χ² with 15 degrees of freedom exceeds its mean by 15 standard deviations with probability below 10⁻¹².
    expect((chiSquareCriticalValue(degreesOfFreedom, 1e-7) - mean) / stdDev).toBeGreaterThan(15)
  })
})
