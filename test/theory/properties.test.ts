import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import type { GossipParams } from '../../lib/theory/exact/gossip-params.ts'
import { enumerate } from './enumeration.ts'
import { solveExact } from './solve-exact.ts'

const epsilon = 1e-12

/** Small clusters keep the solvers fast. */
const clusters = fc
  .record({ nodes: fc.integer({ min: 2, max: 24 }), loss: fc.constantFrom(0, 0.05, 0.1, 0.3, 0.7) })
  .chain(({ nodes, loss }) =>
    fc.record({
      nodes: fc.constant(nodes),
      loss: fc.constant(loss),
      fanout: fc.integer({ min: 1, max: nodes - 1 }),
      crashed: fc.integer({ min: 0, max: Math.min(nodes - 1, 6) }),
    }),
  )
const models = fc.constantFrom('forever' as const, 'once' as const)
const roundCounts = fc.integer({ min: 1, max: 7 })

async function assertProperty(
  property: (params: GossipParams, rounds: number, model: 'forever' | 'once') => void,
  numRuns = 150,
) {
  await fc.assert(fc.property(clusters, roundCounts, models, property), { numRuns })
}

describe('pAll', () => {
  it('never decreases with a larger fanout', async () => {
    await assertProperty((params, rounds, model) => {
      fc.pre(params.fanout < params.nodes - 1)
      const largerFanout = solveExact({ ...params, fanout: params.fanout + 1 }, rounds, model)
      expect(largerFanout.pAll).toBeGreaterThanOrEqual(solveExact(params, rounds, model).pAll - epsilon)
    })
  })

  it('never decreases with more rounds', async () => {
    await assertProperty((params, rounds, model) => {
      const [earlier, later] = [solveExact(params, rounds, model), solveExact(params, rounds + 1, model)]
      expect(later.pMiss).toBeLessThanOrEqual(earlier.pMiss + epsilon)
      expect(later.missed).toBeLessThanOrEqual(earlier.missed + epsilon)
    })
  })

  it('never increases with more loss', async () => {
    await assertProperty((params, rounds, model) => {
      const lossier = solveExact({ ...params, loss: params.loss + (1 - params.loss) / 4 }, rounds, model)
      expect(lossier.pMiss).toBeGreaterThanOrEqual(solveExact(params, rounds, model).pMiss - epsilon)
    })
  })

  it('and pMiss sum to 1', async () => {
    await assertProperty((params, rounds, model) => {
      const { pAll, pMiss } = solveExact(params, rounds, model)
      expect(pAll + pMiss).toBeCloseTo(1, 12)
    })
  })

  it('is never higher for "once" than for "forever"', async () => {
    await assertProperty((params, rounds) => {
      expect(solveExact(params, rounds, 'once').pAll).toBeLessThanOrEqual(
        solveExact(params, rounds, 'forever').pAll + epsilon,
      )
    })
  })

  it('reaches its final value within one round per node for "once"', async () => {
    await assertProperty((params) => {
      expect(solveExact(params, 'inf', 'once').pAll).toBeCloseTo(
        solveExact(params, params.nodes, 'once').pAll,
        11,
      )
    }, 60)
  })
})

describe('the expected fraction of informed live nodes', () => {
  it('never increases when another node crashes', async () => {
    await assertProperty((params, rounds) => {
      fc.pre(params.crashed < params.nodes - 2)
      // Excludes the source, which is always informed.
      const informedFraction = (cluster: GossipParams) =>
        1 - solveExact(cluster, rounds, 'forever').missed / (cluster.nodes - cluster.crashed - 1)
      expect(informedFraction({ ...params, crashed: params.crashed + 1 })).toBeLessThanOrEqual(
        informedFraction(params) + epsilon,
      )
    })
  })
})

const tinyClusters = [3, 4, 5].flatMap((nodes) =>
  [1, 2, nodes - 1].flatMap((fanout) =>
    [0, 1].flatMap((crashed) => [0, 0.25].map((loss) => ({ nodes, fanout, crashed, loss }))),
  ),
)

describe('brute-force enumeration', () => {
  it.each(['forever', 'once'] as const)('matches the exact solver for model %s', (model) => {
    for (const params of tinyClusters) {
      for (const rounds of [1, 2, 3]) {
        const [expected, actual] = [enumerate(params, rounds, model), solveExact(params, rounds, model)]
        expect(actual.pAll).toBeCloseTo(expected.pAll, 12)
        expect(actual.pMiss).toBeCloseTo(expected.pMiss, 12)
        expect(actual.missed).toBeCloseTo(expected.missed, 12)
      }
    }
  })
})
