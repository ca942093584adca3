import { describe, expect, it } from 'vitest'
import {
  measureCoverage,
  testCoverage,
} from '../../../../exercises/2-gossip-protocol/1-gossip-fanout/grader/checks.ts'
import { sum } from '../../../../lib/common/collections.ts'
import { createRng, type Rng } from '../../../../lib/simulator/random.ts'
import { computeReachDistribution } from '../../../../lib/theory/forward-once.ts'
import { binomialBounds } from '../../../../lib/theory/statistics/binomial-bounds.ts'
import { broadcast, read, simulateProgram } from '../../../support/run.ts'
import { buildMeshPlan, createForwarder, selectFirst } from './forwarder.ts'

const errorRate = 5e-7
const nodes = 25
const correct = computeReachDistribution({ nodes, fanout: 2, excludesSource: true })
const echoing = computeReachDistribution({ nodes, fanout: 2, excludesSource: false })

const check = (reached: number[], rate = errorRate) =>
  [...testCoverage({ nodes, fanout: 2, reached, broadcasts: [] }, rate)][0]

function sample(random: Rng, count: number, distribution: number[]): number[] {
  return Array.from({ length: count }, () => {
    let remaining = random()
    const reach = distribution.findIndex((p) => {
      remaining -= p
      return remaining < 0
    })
    return reach < 0 ? distribution.length - 1 : reach
  })
}

function measureRejectionRate(
  trials: number,
  distribution: number[],
  count: number,
  rate: number,
  label: string,
) {
  const random = createRng(1, label)
  const findings = Array.from({ length: trials }, () => check(sample(random, count, distribution), rate))
  return findings.filter(Boolean).length / trials
}

describe('measureCoverage', () => {
  it('counts the nodes whose final read includes each value', () => {
    const operations = [
      broadcast(100, 'n1', 42, 'c1'),
      broadcast(200, 'n2', '42', 'c2'),
      ...['n1', 'n2', 'n3', 'n4'].map((node, index) => read(1000, node, `c${index + 5}`)),
    ]
    const run = simulateProgram(
      createForwarder((node, src) => selectFirst(node.id === 'n1' ? 1 : 0)(node, src, 0)),
      buildMeshPlan(4, operations),
    )
    expect(measureCoverage(run)).toMatchObject({
      nodes: 4,
      fanout: 2,
      reached: [2, 1],
    })
  })
})

describe('testCoverage', () => {
  const random = createRng(1, 'coverage')

  it('accepts a sample from the theoretical distribution', () => {
    expect(check(sample(random, 2000, correct))).toBeUndefined()
  })

  it('rejects the lower mean caused by echoing to the source', () => {
    expect(check(sample(random, 2000, echoing))).toMatchObject({
      reason: 'wrong-mean-coverage',
      expected: expect.closeTo(21.14),
      actual: expect.closeTo(20.6, 0),
    })
  })

  it('rejects a correct mean if no value reaches every node', () => {
    const { max } = binomialBounds(2000, correct[nodes] ?? 0, errorRate / 3)
    const reached = sample(random, 2000, correct).map((reach) => (reach === nodes ? nodes - 1 : reach))
    expect(check(reached)).toMatchObject({ reason: 'wrong-full-coverage-rate', expected: { max }, actual: 0 })
  })

  it('rejects a correct mean if the distribution is too narrow', () => {
    const reached = Array.from({ length: 2000 }, (_, index) =>
      index < 60 ? nodes : index % 8 === 0 ? 22 : 21,
    )
    expect(check(reached)).toMatchObject({
      reason: 'wrong-coverage-distribution',
      expected: sum(correct.slice(0, 21)),
      actual: 0,
    })
  })
})

describe('testCoverage error rates', () => {
  it('stays below the requested false positive rate', () => {
    const rate = measureRejectionRate(400, correct, 100, 0.1, 'false alarm')
    expect(rate).toBeGreaterThan(0)
    expect(rate).toBeLessThan(0.1)
  })

  it('accepts 100 correct samples at the rate used for grading', () => {
    expect(measureRejectionRate(100, correct, 2000, errorRate, 'at the level')).toBe(0)
  })

  it('rejects all of 100 samples that echo to the source', () => {
    expect(measureRejectionRate(100, echoing, 2000, errorRate, 'power')).toBe(1)
  })

  it('puts the threshold about 4 standard errors above the mean of an echoing program', () => {
    const mean = (distribution: number[]) => distribution.reduce((sum, p, reach) => sum + p * reach, 0)
    const standardError = Math.sqrt(
      echoing.reduce((sum, p, reach) => sum + p * (reach - mean(echoing)) ** 2, 0) / 2000,
    )
    const sampleWithMean = (target: number) =>
      Array.from({ length: 2000 }, (_, index) => Math.floor(target) + Number(index < 2000 * (target % 1)))
    let bound = mean(correct)
    while (check(sampleWithMean(bound))?.reason !== 'wrong-mean-coverage') bound -= 0.01
    expect((bound - mean(echoing)) / standardError).toBeGreaterThan(3.9)
  })
})
