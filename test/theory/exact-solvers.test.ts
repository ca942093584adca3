import { describe, expect, it } from 'vitest'
import { solveToExtinction } from '../../lib/theory/exact/extinction.ts'
import type { GossipParams } from '../../lib/theory/exact/gossip-params.ts'
import { solveInfectAndDie } from '../../lib/theory/exact/infect-and-die.ts'
import { solveInfectForever } from '../../lib/theory/exact/infect-forever.ts'
import { cases } from './reference.ts'
import { solveExact } from './solve-exact.ts'

const noFaults = { crashed: 0, loss: 0 }
const solveForever = (params: GossipParams, rounds: number) => solveExact(params, rounds, 'forever')
/** Skips large, round-limited "once" cases, which take seconds each. */
const fastCases = cases.filter(
  ({ params, model, rounds }) => model === 'forever' || rounds === 'inf' || params.nodes < 250,
)

describe('the exact solvers', () => {
  it.each([
    [3, 1, 2, 3 / 4],
    [4, 2, 2, 26 / 27],
    [5, 2, 2, 163 / 216],
    [5, 2, 3, 45901 / 46656],
    [10, 3, 2, 639875 / 3111696],
  ])('match the known fraction for %i nodes, fanout %i, %i rounds', (nodes, fanout, rounds, probability) => {
    expect(solveForever({ ...noFaults, nodes, fanout }, rounds).pAll).toBeCloseTo(probability, 14)
  })

  it('compute the expected fraction of informed nodes', () => {
    const { missed } = solveForever({ ...noFaults, nodes: 10, fanout: 3 }, 2)
    expect(1 - missed / 10).toBeCloseTo(119 / 135, 14)
  })

  it('match an independent implementation to ten digits', () => {
    expect(fastCases.length).toBeGreaterThan(200)
    for (const { params, rounds, model, ...expected } of fastCases) {
      const { pAll, pMiss, missed } = solveExact(params, rounds, model)
      const informedFraction = 1 - missed / (params.nodes - params.crashed)
      const label = JSON.stringify({ params, rounds, model })
      // The reference values lose precision below 1e-30.
      if (expected.pAll > 1e-30) expect(Math.abs(pAll / expected.pAll - 1), label).toBeLessThan(1e-10)
      expect(Math.abs(pMiss / expected.pMiss - 1), label).toBeLessThan(1e-10)
      expect(Math.abs(informedFraction - expected.informedFraction), label).toBeLessThan(1e-13)
    }
  })

  it.each([
    [{ ...noFaults, nodes: 25, fanout: 3 }, 4, 0.880164],
    [{ ...noFaults, nodes: 100, fanout: 3 }, 6, 0.956637],
    [{ nodes: 5, fanout: 2, loss: 0.1, crashed: 0 }, 2, 477529263 / 800000000],
    [{ nodes: 1000, fanout: 4, loss: 0.1, crashed: 0 }, 8, 0.991631976270493],
  ])('solve %o for %i rounds: pAll = %f', (params, rounds, probability) => {
    expect(solveForever(params, rounds).pAll).toBeCloseTo(probability, 6)
  })

  it('run forward-once gossip to extinction', () => {
    expect(solveExact({ ...noFaults, nodes: 5, fanout: 2 }, 'inf', 'once').pAll).toBeCloseTo(3 / 4, 14)
    expect(solveExact({ ...noFaults, nodes: 1000, fanout: 8 }, 'inf', 'once').pAll).toBeCloseTo(
      0.722536765463811,
      12,
    )
  })

  it('agree whether they step by round or by sender', () => {
    for (const params of [
      { nodes: 12, fanout: 2, loss: 0.3, crashed: 2 },
      { nodes: 30, fanout: 4, loss: 0.1, crashed: 0 },
    ]) {
      const rounds = solveInfectAndDie(params, params.nodes, Number.POSITIVE_INFINITY)?.at(-1)
      const end = solveExact(params, 'inf', 'once')
      expect(rounds?.pMiss).toBeCloseTo(end.pMiss, 13)
      expect(rounds?.missed).toBeCloseTo(end.missed, 12)
    }
  })

  it('keep tiny probabilities precise', () => {
    // One uninformed node is left after the first round; each of 9 senders misses it with probability 1/9.
    const [, , last] = solveInfectForever({ ...noFaults, nodes: 10, fanout: 8 }, 2)
    expect(last?.pMiss).toBeCloseTo((1 / 9) ** 9, 24)
    const afterSix = solveForever({ ...noFaults, nodes: 400, fanout: 20 }, 6)
    const afterSeven = solveForever({ ...noFaults, nodes: 400, fanout: 20 }, 7)
    expect(afterSeven.pMiss).toBeGreaterThan(0)
    // The last uninformed node escapes 399 senders with probability (1 − 20/399)^399.
    expect(afterSeven.pMiss / afterSix.pMiss).toBeCloseTo((1 - 20 / 399) ** 399, 11)
  })

  it('handle a single live node, zero fanout and total loss', () => {
    expect(solveForever({ ...noFaults, nodes: 1, fanout: 0 }, 2)).toEqual({ pAll: 1, pMiss: 0, missed: 0 })
    expect(solveExact({ nodes: 4, fanout: 3, loss: 0, crashed: 3 }, 'inf', 'once').pAll).toBe(1)
    expect(solveForever({ ...noFaults, nodes: 4, fanout: 0 }, 2).pMiss).toBe(1)
    expect(solveForever({ nodes: 4, fanout: 2, loss: 1, crashed: 0 }, 3).pMiss).toBe(1)
  })

  it.each([
    [{ ...noFaults, nodes: 0, fanout: 0 }],
    [{ ...noFaults, nodes: 5, fanout: 5 }],
    [{ nodes: 5, fanout: 2, loss: 0, crashed: 5 }],
    [{ nodes: 5, fanout: 2, loss: -0.1, crashed: 0 }],
    [{ ...noFaults, nodes: 5.5, fanout: 2 }],
  ])('reject %o', (params) => {
    expect(() => solveInfectForever(params, 2)).toThrow(RangeError)
  })

  it('return undefined when over budget', () => {
    expect(solveInfectForever({ ...noFaults, nodes: 1000, fanout: 4 }, 8, 1000)).toBeUndefined()
    expect(solveInfectAndDie({ ...noFaults, nodes: 1000, fanout: 4 }, 8, 1000)).toBeUndefined()
    expect(solveToExtinction({ ...noFaults, nodes: 1000, fanout: 4 }, 1000)).toBeUndefined()
  })
})
