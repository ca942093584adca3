import { describe, expect, it } from 'vitest'
import { createRng } from '../../../lib/simulator/random.ts'
import type { EpidemicConfig } from '../../../lib/theory/epidemic/epidemic.ts'
import { addTrials, iterateEpidemic, runEpidemic } from '../../../lib/theory/epidemic/run-epidemic.ts'
import { computeExpectedRounds } from '../../../lib/theory/exact/expected-rounds.ts'
import { solveExact } from '../solve-exact.ts'

/** A correct simulation exceeds this z-score in fewer than 1 in 10⁹ tests. */
const maxZScore = 6.2

const defaults: EpidemicConfig = { nodes: 25, fanout: 2, loss: 0, crashed: 0, mode: 'push', rounds: 100 }

function simulate(config: Partial<EpidemicConfig>, seed = 1) {
  return runEpidemic({ ...defaults, ...config }, createRng(seed, 'test'))
}

describe('simulated epidemics', () => {
  const models: [string, EpidemicConfig][] = [
    ['push', { nodes: 25, fanout: 3, loss: 0, crashed: 0, mode: 'push', rounds: 4 }],
    ['push with loss', { nodes: 20, fanout: 3, loss: 0.2, crashed: 3, mode: 'push', rounds: 5 }],
    ['push with a large fanout', { nodes: 40, fanout: 26, loss: 0.5, crashed: 0, mode: 'push', rounds: 2 }],
    ['once', { nodes: 20, fanout: 4, loss: 0.1, crashed: 2, mode: 'once', rounds: 4 }],
    ['once, to extinction', { nodes: 25, fanout: 5, loss: 0, crashed: 0, mode: 'once', rounds: Infinity }],
  ]

  it.each(models)('match the exact probability of full reach: %s', (_, config) => {
    const trials = 20_000
    const { delivered } = addTrials({ trials: 0, delivered: 0 }, trials, config, createRng(7, 'z'))
    const probability = computeExactPAll(config)
    const standardError = Math.sqrt((probability * (1 - probability)) / trials)
    expect(Math.abs(delivered / trials - probability) / standardError).toBeLessThan(maxZScore)
  })

  it.each(['push', 'pull', 'push-pull'] as const)('match the expected number of rounds: %s', (mode) => {
    const random = createRng(3, mode)
    const runs = 3000
    const config = { ...defaults, nodes: 50, fanout: 1, mode, rounds: 1000 }
    const rounds = Array.from({ length: runs }, () => runEpidemic(config, random).informed.length - 1)
    const mean = rounds.reduce((sum, round) => sum + round, 0) / runs
    const variance = rounds.reduce((sum, round) => sum + (round - mean) ** 2, 0) / (runs - 1)
    expect(Math.abs(mean - computeExpectedRounds(50, mode)) / Math.sqrt(variance / runs)).toBeLessThan(
      maxZScore,
    )
  })

  it('are determined by the seed', () => {
    expect(simulate({}, 5)).toEqual(simulate({}, 5))
    expect(simulate({}, 5).informedBy).not.toEqual(simulate({}, 6).informedBy)
  })

  it('record consistent senders, rounds and totals', () => {
    const { informed, messages, informedInRound, informedBy } = simulate({
      nodes: 200,
      crashed: 20,
      loss: 0.2,
      mode: 'push-pull',
    })
    for (const [node, sender] of informedBy.entries()) {
      if (node === 0 || sender === -1) continue
      expect(informedInRound[sender]).toBeLessThan(informedInRound[node] ?? -1)
    }
    expect(informed.at(-1)).toBe(180)
    for (const [round, count] of informed.entries()) {
      expect([...informedInRound].filter((at) => at >= 0 && at <= round)).toHaveLength(count)
    }
    expect([...informedInRound.slice(180)].every((round) => round === -1)).toBe(true)
    expect(messages).toEqual([...messages].sort((a, b) => a - b))
  })

  it('pick distinct peers at small and large fanouts', () => {
    for (const fanout of [1, 5, 23, 24, 25, 39]) {
      const { informed, messages } = simulate({ nodes: 40, fanout, rounds: 1 })
      expect([informed, messages]).toEqual([
        [1, 1 + fanout],
        [0, fanout],
      ])
    }
  })

  it('yield after each round', () => {
    const rounds = iterateEpidemic({ ...defaults, rounds: 3 }, createRng(1, 'test'))
    const steps = [rounds.next(), rounds.next(), rounds.next(), rounds.next()]
    expect(steps.map(({ done }) => done)).toEqual([false, false, false, true])
  })
})

function computeExactPAll({ mode, rounds, ...params }: EpidemicConfig): number {
  return solveExact(params, rounds === Infinity ? 'inf' : rounds, mode === 'once' ? 'once' : 'forever').pAll
}
