import { describe, expect, it } from 'vitest'
import { fillBinomialPmf } from '../../lib/theory/exact/binomial.ts'
import { fillHypergeometricPmf } from '../../lib/theory/exact/hypergeometric.ts'
import { computeReachWithSampling } from '../../lib/theory/exact/peer-sampling.ts'
import { computeExactFraction } from '../../lib/theory/fraction.ts'
import { computeIndependentMiss, computeTextbookEstimates } from '../../lib/theory/textbook.ts'
import { computeExpectedRounds } from '../support/expected-rounds.ts'

const noFaults = { crashed: 0, loss: 0 }

describe('computeExactFraction', () => {
  it.each([
    [{ ...noFaults, nodes: 4, fanout: 2 }, 2, '26/27'],
    [{ ...noFaults, nodes: 5, fanout: 2 }, 3, '45901/46656'],
    [{ ...noFaults, nodes: 10, fanout: 3 }, 2, '639875/3111696'],
    [{ nodes: 5, fanout: 2, loss: 0.1, crashed: 0 }, 2, '477529263/800000000'],
    [{ ...noFaults, nodes: 3, fanout: 1 }, 2, '3/4'],
  ])('solves %o for %i rounds: %s', (params, rounds, fraction) => {
    expect(computeExactFraction(params, rounds)).toBe(fraction)
  })

  it('never substitutes a nearby fraction for the loss', () => {
    expect(computeExactFraction({ nodes: 2, fanout: 1, crashed: 0, loss: 0.123456789 }, 1)).toBeUndefined()
  })

  it('returns undefined for unreadably long fractions', () => {
    expect(computeExactFraction({ ...noFaults, nodes: 10, fanout: 3 }, 5)).toBeUndefined()
    expect(computeExactFraction({ ...noFaults, nodes: 100, fanout: 3 }, 2)).toBeUndefined()
  })
})

describe('computeExpectedRounds', () => {
  it.each([
    ['push', 100, 12.304524],
    ['pull', 100, 9.793209],
    ['pull', 1000, 13.767089],
    ['push-pull', 100, 6.528611],
  ] as const)('solves %s on %i nodes: %f', (mode, nodes, rounds) => {
    expect(computeExpectedRounds(nodes, mode)).toBeCloseTo(rounds, 6)
  })

  it('matches hand calculations for tiny clusters', () => {
    expect(computeExpectedRounds(1, 'push')).toBe(0)
    for (const mode of ['push', 'pull', 'push-pull'] as const)
      expect(computeExpectedRounds(2, mode)).toBeCloseTo(1, 14)
    // Round 1 informs a second node. After that, each of the two picks the third with probability ½.
    expect(computeExpectedRounds(3, 'push')).toBeCloseTo(1 + 4 / 3, 13)
  })
})

describe('textbook estimates', () => {
  it('match known values for 5 nodes, fanout 2 and 3 rounds', () => {
    const params = { ...noFaults, nodes: 5, fanout: 2 }
    const [binomialChain] = computeTextbookEstimates({ ...params, model: 'forever', rounds: 3 })
    expect(binomialChain?.pAll).toBeCloseTo(0.95627, 5)
    expect(1 - computeIndependentMiss(params, 3)).toBeCloseTo(1 - (1 - 2 / 4) ** 3, 14)
  })

  it('match known values for 100 nodes and fanout 3', () => {
    const params = { ...noFaults, nodes: 100, fanout: 3 }
    const [binomialChain] = computeTextbookEstimates({ ...params, model: 'forever', rounds: 6 })
    const [, logistic] = computeTextbookEstimates({ ...params, model: 'forever', rounds: 2 })
    expect(binomialChain?.pAll).toBeCloseTo(0.8906, 4)
    expect(logistic?.pAll).toBeCloseTo(0.801, 3)
  })

  it('match hand calculations for 3 nodes and fanout 1', () => {
    const params = { ...noFaults, nodes: 3, fanout: 1 }
    const [graph, isolated] = computeTextbookEstimates({ ...params, model: 'once', rounds: 'inf' })
    expect(graph?.pAll).toBeCloseTo(Math.exp(-3 / Math.E), 12)
    expect(isolated?.pAll).toBeCloseTo(Math.exp(-3 / 4), 12)
    // In the mean field, each sender halves the uninformed nodes: 2, then 1, then 1/4.
    expect(computeTextbookEstimates({ ...params, model: 'forever', rounds: 2 }).at(-1)?.pAll).toBeCloseTo(
      Math.exp(-1 / 4),
      12,
    )
    // A crash leaves one uninformed node, which the first round halves.
    const withCrash = computeTextbookEstimates({ ...params, crashed: 1, model: 'forever', rounds: 1 })
    expect(withCrash.at(-1)?.pAll).toBeCloseTo(Math.exp(-1 / 2), 12)
  })

  it('approximate forward-once gossip well at a high fanout', () => {
    const [graph, isolated] = computeTextbookEstimates({
      ...noFaults,
      nodes: 100,
      fanout: 7,
      model: 'once',
      rounds: 'inf',
    })
    expect(Math.abs((isolated?.pAll ?? 0) - 0.9325464499551884)).toBeLessThan(0.003)
    expect(Math.abs((graph?.pAll ?? 0) - 0.9325464499551884)).toBeLessThan(0.04)
  })

  it("don't apply to a single node", () => {
    expect(
      computeTextbookEstimates({ ...noFaults, nodes: 1, fanout: 0, model: 'forever', rounds: 3 }),
    ).toEqual([])
    expect(computeIndependentMiss({ ...noFaults, nodes: 1, fanout: 0 }, 3)).toBe(0)
  })

  it('require a fanout of 15 for 99% on 25 nodes by the one-sender bound', () => {
    const computeMiss = (fanout: number) => computeIndependentMiss({ ...noFaults, nodes: 25, fanout }, 5)
    expect(computeMiss(15)).toBeCloseTo(0.007416, 6)
    expect(computeMiss(14)).toBeGreaterThan(0.01)
  })
})

describe('computeReachWithSampling', () => {
  it.each([
    [{ distinct: true, includesSelf: false }, 0.984],
    [{ distinct: false, includesSelf: false }, 0.941],
    [{ distinct: true, includesSelf: true }, 0.892],
    [{ distinct: false, includesSelf: true }, 0.803],
  ])('with %o gives %f', (sampling, probability) => {
    const params = { ...noFaults, nodes: 5, fanout: 2 }
    expect(computeReachWithSampling(params, 3, sampling)).toBeCloseTo(probability, 3)
  })
})

describe('distributions', () => {
  it('sum to 1 and have the expected mean', () => {
    const pmf = new Float64Array(21)
    const mean = () => pmf.reduce((sum, probability, index) => sum + probability * index, 0)
    const total = () => pmf.reduce((sum, probability) => sum + probability, 0)
    fillHypergeometricPmf(pmf, 50, 20, 99)
    expect([total(), mean()]).toEqual([expect.closeTo(1, 14), expect.closeTo((20 * 50) / 99, 12)])
    fillBinomialPmf(pmf, 20, 0.3)
    expect([total(), mean()]).toEqual([expect.closeTo(1, 14), expect.closeTo(6, 12)])
    expect(pmf[20]).toBeCloseTo(0.3 ** 20, 22)
    fillBinomialPmf(pmf, 20, 1, 0)
    expect(pmf[20]).toBe(1)
  })

  it('assign 0 to impossible outcomes', () => {
    const pmf = new Float64Array(4)
    // Drawing 3 of 4 nodes, of which 3 are marked, yields at least 2 marked nodes.
    fillHypergeometricPmf(pmf, 3, 3, 4)
    expect([...pmf]).toEqual([0, 0, expect.closeTo(3 / 4, 14), expect.closeTo(1 / 4, 14)])
  })
})
