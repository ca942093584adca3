import { describe, expect, it } from 'vitest'
import { runMonteCarlo } from '../../lib/demos/fanout/monte-carlo.ts'
import { createRng } from '../../lib/simulator/random.ts'
import type { GossipSetting } from '../../lib/theory/delivery.ts'
import { runEpidemic } from '../../lib/theory/epidemic.ts'
import { solveExact } from './solve-exact.ts'

/** A correct simulation exceeds this z-score in fewer than 1 in 10⁹ tests. */
const maxZScore = 6.2

const defaults: GossipSetting = { nodes: 25, fanout: 2, loss: 0, crashed: 0, model: 'forever', rounds: 100 }

function simulate(config: Partial<GossipSetting>, seed = 1) {
  return runEpidemic({ ...defaults, ...config }, createRng(seed, 'test')).at(-1)
}

describe('simulated epidemics', () => {
  const models: [string, GossipSetting][] = [
    ['push', { nodes: 25, fanout: 3, loss: 0, crashed: 0, model: 'forever', rounds: 4 }],
    ['push with loss', { nodes: 20, fanout: 3, loss: 0.2, crashed: 3, model: 'forever', rounds: 5 }],
    [
      'push with a large fanout',
      { nodes: 40, fanout: 26, loss: 0.5, crashed: 0, model: 'forever', rounds: 2 },
    ],
    ['once', { nodes: 20, fanout: 4, loss: 0.1, crashed: 2, model: 'once', rounds: 4 }],
    ['once, to extinction', { nodes: 25, fanout: 5, loss: 0, crashed: 0, model: 'once', rounds: 'inf' }],
  ]

  it.each(models)('match the exact probability of full reach: %s', (_, config) => {
    const trials = 20_000
    const { delivered } = runMonteCarlo(config, trials, 7)
    const probability = solveExact(config, config.rounds, config.model).pAll
    const standardError = Math.sqrt((probability * (1 - probability)) / trials)
    expect(Math.abs(delivered / trials - probability) / standardError).toBeLessThan(maxZScore)
  })

  it('are determined by the seed', () => {
    const config = { nodes: 10_000, rounds: 8 }
    expect(simulate(config, 5)).toBe(simulate(config, 5))
    expect(simulate(config, 5)).not.toBe(simulate(config, 6))
  })

  it.each([1, 5, 23, 24, 25, 39])('pick %i distinct peers', (fanout) => {
    expect(simulate({ nodes: 40, fanout, rounds: 1 })).toBe(1 + fanout)
  })
})
