import { describe, expect, it } from 'vitest'
import { getErrorBounds } from '../../lib/theory/accuracy.ts'
import { computeDelivery, type InfectionModel, type RoundLimit } from '../../lib/theory/delivery.ts'
import type { GossipParams } from '../../lib/theory/exact/gossip-params.ts'
import { solveExact } from './solve-exact.ts'

const cases: [InfectionModel, RoundLimit, GossipParams][] = [
  ['forever', 14, { nodes: 2000, fanout: 2, loss: 0, crashed: 0 }],
  ['forever', 8, { nodes: 2000, fanout: 4, loss: 0, crashed: 200 }],
  ['forever', 9, { nodes: 2000, fanout: 4, loss: 0.1, crashed: 0 }],
  ['forever', 15, { nodes: 2000, fanout: 3, loss: 0.5, crashed: 0 }],
  ['forever', 5, { nodes: 2000, fanout: 10, loss: 0.1, crashed: 200 }],
  ['forever', 4, { nodes: 2000, fanout: 20, loss: 0, crashed: 0 }],
  ['once', 5, { nodes: 500, fanout: 8, loss: 0, crashed: 0 }],
  ['once', 6, { nodes: 400, fanout: 9, loss: 0.1, crashed: 20 }],
  ['once', 'inf', { nodes: 10_000, fanout: 12, loss: 0, crashed: 0 }],
  ['once', 'inf', { nodes: 5000, fanout: 14, loss: 0.3, crashed: 500 }],
  ['once', 'inf', { nodes: 5000, fanout: 3, loss: 0, crashed: 0 }],
]

describe('the hybrid solver', () => {
  it.each(cases)('stays within its error bounds: %s, %s rounds, %o', (model, rounds, params) => {
    const exact = solveExact(params, rounds, model)
    const { reach } = computeDelivery({ ...params, model, rounds }, 'hybrid')
    const bounds = getErrorBounds(params, 'hybrid', 12)
    if (bounds === undefined) throw new Error('Expected error bounds')
    expect(Math.abs(reach.pAll - exact.pAll)).toBeLessThan(bounds.pAll)
    expect(Math.abs(reach.pMiss / exact.pMiss - 1)).toBeLessThan(bounds.pMiss)
    // `missed` has no stated bound, but its error should be comparable.
    expect(Math.abs(reach.missed / exact.missed - 1)).toBeLessThan(bounds.pMiss * 5)
  })

  it('keeps tiny probabilities precise with a million nodes', () => {
    const params = { nodes: 1_000_000, fanout: 8, loss: 0, crashed: 0 }
    const { reach } = computeDelivery({ ...params, model: 'forever', rounds: 12 }, 'hybrid')
    expect(reach.pMiss).toBeGreaterThan(0)
    // Missing two nodes is so unlikely that pMiss ≈ missed.
    expect(reach.pMiss / reach.missed).toBeCloseTo(1, 6)
  })

  it('misses one node if the only sender skips one peer', () => {
    const params = { nodes: 1e9, fanout: 1e9 - 2, loss: 0, crashed: 0 }
    const { reach } = computeDelivery({ ...params, model: 'forever', rounds: 1 }, 'hybrid')
    expect([reach.pMiss, reach.missed]).toEqual([expect.closeTo(1, 5), expect.closeTo(1, 5)])
  })

  it('has tighter bounds for larger clusters, and none outside the tested range', () => {
    const params = { nodes: 100_000, fanout: 6, loss: 0, crashed: 0 }
    expect(getErrorBounds(params, 'hybrid', 12)).toEqual({ pAll: 5 / 100_000, pMiss: 10 / 100_000 })
    expect(getErrorBounds({ ...params, nodes: 1e9 }, 'hybrid', 'inf')).toEqual({ pAll: 5e-6, pMiss: 1e-5 })
    expect(getErrorBounds({ ...params, fanout: 21 }, 'hybrid', 12)).toBeUndefined()
    expect(getErrorBounds(params, 'hybrid', 201)).toBeUndefined()
  })
})

describe('the expected message count', () => {
  it('is the fanout times the number of senders in all rounds', () => {
    const params = { nodes: 4, fanout: 2, loss: 0, crashed: 0 }
    // The source sends 2 in round 1. In round 2, three nodes ("forever") or two ("once") send 2 each.
    expect(computeDelivery({ ...params, model: 'forever', rounds: 2 }, 'exact')?.messages).toBeCloseTo(8, 12)
    expect(computeDelivery({ ...params, model: 'once', rounds: 2 }, 'exact')?.messages).toBeCloseTo(6, 12)
    expect(
      computeDelivery({ ...params, fanout: 3, model: 'once', rounds: 'inf' }, 'exact')?.messages,
    ).toBeCloseTo(12, 12)
  })
})
