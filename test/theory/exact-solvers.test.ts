import { describe, expect, it } from 'vitest'
import { solveToExtinction } from '../../lib/theory/extinction.ts'
import { solveInfectAndDie } from '../../lib/theory/infect-and-die.ts'
import { solveInfectForever } from '../../lib/theory/infect-forever.ts'
import { cases } from './reference.ts'
import { solveExact } from './solve-exact.ts'

const noFaults = { crashed: 0, loss: 0 }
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
    expect(solveInfectForever({ ...noFaults, nodes, fanout }, rounds).at(-1)?.pAll).toBeCloseTo(
      probability,
      14,
    )
  })

  it('compute the expected fraction of informed nodes', () => {
    const { missed = 0 } = solveInfectForever({ ...noFaults, nodes: 10, fanout: 3 }, 2).at(-1) ?? {}
    expect(1 - missed / 10).toBeCloseTo(119 / 135, 14)
  })

  it('match an independent implementation to ten digits', () => {
    expect(fastCases.length).toBeGreaterThan(200)
    const maxError = { pAll: 0, pMiss: 0, fraction: 0 }
    for (const expected of fastCases) {
      const { pAll, pMiss, missed } = solveExact(expected.params, expected.rounds, expected.model)
      const alive = expected.params.nodes - expected.params.crashed
      // The reference values lose precision below 1e-30.
      if (expected.pAll > 1e-30) maxError.pAll = Math.max(maxError.pAll, Math.abs(pAll / expected.pAll - 1))
      maxError.pMiss = Math.max(maxError.pMiss, Math.abs(pMiss / expected.pMiss - 1))
      maxError.fraction = Math.max(
        maxError.fraction,
        Math.abs(1 - missed / alive - expected.informedFraction),
      )
    }
    expect(maxError.pAll).toBeLessThan(1e-10)
    expect(maxError.pMiss).toBeLessThan(1e-10)
    expect(maxError.fraction).toBeLessThan(1e-13)
  })

  it.each([
    [{ ...noFaults, nodes: 25, fanout: 3 }, 4, 0.880164],
    [{ ...noFaults, nodes: 100, fanout: 3 }, 6, 0.956637],
    [{ nodes: 5, fanout: 2, loss: 0.1, crashed: 0 }, 2, 477529263 / 800000000],
    [{ nodes: 1000, fanout: 4, loss: 0.1, crashed: 0 }, 8, 0.991631976270493],
  ])('solve %o for %i rounds: pAll = %f', (params, rounds, probability) => {
    expect(solveInfectForever(params, rounds).at(-1)?.pAll).toBeCloseTo(probability, 6)
  })

  it('run forward-once gossip to extinction', () => {
    expect(solveToExtinction({ ...noFaults, nodes: 5, fanout: 2 }).pAll).toBeCloseTo(3 / 4, 14)
    expect(solveToExtinction({ ...noFaults, nodes: 1000, fanout: 8 }).pAll).toBeCloseTo(0.722536765463811, 12)
  })

  it('agree whether they step by round or by sender', () => {
    for (const params of [
      { nodes: 12, fanout: 2, loss: 0.3, crashed: 2 },
      { nodes: 30, fanout: 4, loss: 0.1, crashed: 0 },
    ]) {
      const rounds = solveInfectAndDie(params, params.nodes, Number.POSITIVE_INFINITY)?.at(-1)
      const end = solveToExtinction(params)
      expect(rounds?.pMiss).toBeCloseTo(end.pMiss, 13)
      expect(rounds?.missed).toBeCloseTo(end.missed, 12)
    }
  })

  it('keep tiny probabilities precise', () => {
    // One uninformed node is left after the first round; each of 9 senders misses it with probability 1/9.
    const [, , last] = solveInfectForever({ ...noFaults, nodes: 10, fanout: 8 }, 2)
    expect(last?.pMiss).toBeCloseTo((1 / 9) ** 9, 24)
    const afterSix = solveInfectForever({ ...noFaults, nodes: 400, fanout: 20 }, 6).at(-1)
    const afterSeven = solveInfectForever({ ...noFaults, nodes: 400, fanout: 20 }, 7).at(-1)
    expect(afterSeven?.pMiss).toBeGreaterThan(0)
    // The last uninformed node escapes 399 senders with probability (1 − 20/399)^399.
    expect((afterSeven?.pMiss ?? 0) / (afterSix?.pMiss ?? 1)).toBeCloseTo((1 - 20 / 399) ** 399, 11)
  })

  it('handle a single live node, zero fanout and total loss', () => {
    expect(solveInfectForever({ ...noFaults, nodes: 1, fanout: 0 }, 2).at(-1)).toEqual({
      pAll: 1,
      pMiss: 0,
      missed: 0,
    })
    expect(solveToExtinction({ nodes: 4, fanout: 3, loss: 0, crashed: 3 }).pAll).toBe(1)
    expect(solveInfectForever({ ...noFaults, nodes: 4, fanout: 0 }, 2).at(-1)?.pMiss).toBe(1)
    expect(solveInfectForever({ nodes: 4, fanout: 2, loss: 1, crashed: 0 }, 3).at(-1)?.pMiss).toBe(1)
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
