import { describe, expect, it } from 'vitest'
import { createRng } from '../../../lib/simulator/random.ts'
import { demersPaper, RumorExperiment, rumorMetrics } from '../../../lib/theory/epidemic/demers.ts'
import { compareWithPaper } from '../../../lib/theory/epidemic/paper-comparison.ts'
import type { RumorConfig } from '../../../lib/theory/epidemic/rumor.ts'
import { RumorSimulation } from '../../../lib/theory/epidemic/run-rumor.ts'

/** A correct simulation exceeds this z-score in fewer than 1 in 10⁶ tests. */
const maxZScore = 5.5

const defaults: RumorConfig = {
  nodes: 1000,
  direction: 'push',
  feedbackMode: 'feedback',
  stopRule: 'counter',
  k: 1,
}

function runExperiment(config: Partial<RumorConfig>, runs: number) {
  const experiment = new RumorExperiment({ ...defaults, ...config })
  const random = createRng(11, JSON.stringify(config))
  for (let run = 0; run < runs; run++) experiment.run(random)
  return experiment.stats
}

describe('rumor mongering', () => {
  it.each([
    // k, mean residue and standard deviation, from 20,000 runs of an independent implementation.
    [1, 0.17435, 0.0154],
    [2, 0.03675, 0.0065],
    [3, 0.01066, 0.0033],
    [4, 0.00356, 0.0019],
    [5, 0.00125, 0.0011],
  ])('with push, feedback and a counter of %i leaves a residue of %f', (k, residue, deviation) => {
    const runs = 400
    const error = deviation * Math.sqrt(1 / runs + 1 / 20_000)
    expect(Math.abs(runExperiment({ k }, runs).residue.mean - residue)).toBeLessThan(maxZScore * error)
  })

  it("reproduces Demers et al.'s residue, traffic and maximum delay, but not their mean delay", () => {
    const runs = 100
    const mismatches = new Set<string>()
    for (const { direction, feedbackMode, stopRule, rows } of demersPaper.tables) {
      for (const [index, paper] of rows.entries()) {
        const measured = runExperiment({ direction, feedbackMode, stopRule, k: index + 1 }, runs)
        for (const metric of rumorMetrics) {
          // At three standard errors, a false mismatch among about 50 values is unlikely.
          if (compareWithPaper(paper[metric], measured[metric], runs, 3).agrees === false)
            mismatches.add(metric)
        }
      }
    }
    expect([...mismatches]).toEqual(['meanDelay'])
  })

  it('costs ln(1/residue) messages per node with push, as the paper derives', () => {
    const { residue, traffic } = runExperiment({ k: 2 }, 200)
    expect(traffic.mean).toBeCloseTo(-Math.log(residue.mean), 1)
  })

  it('counts every node once', () => {
    const simulation = new RumorSimulation({ ...defaults, nodes: 100, direction: 'pull', k: 2 })
    for (let seed = 1; seed < 20; seed++) {
      const result = simulation.run(createRng(seed, 'once'))
      expect(result.residue).toBeCloseTo(1 - (result.informed.at(-1) ?? 0) / 100, 14)
      expect(result.spreading.at(-1)).toBe(0)
      expect(result.informed[result.maxDelay]).toBe(result.informed.at(-1))
    }
  })

  it('carries no state over between runs', () => {
    const config: RumorConfig = { ...defaults, nodes: 200, direction: 'pull', stopRule: 'coin', k: 3 }
    const simulation = new RumorSimulation(config)
    simulation.run(createRng(1, 'first'))
    expect(simulation.run(createRng(2, 'again'))).toEqual(
      new RumorSimulation(config).run(createRng(2, 'again')),
    )
  })

  it('sends one message per informed node with a blind counter of 1', () => {
    const { residue, traffic } = runExperiment({ feedbackMode: 'blind', k: 1 }, 300)
    expect(traffic.mean).toBeCloseTo(1 - residue.mean, 12)
  })
})

describe('compareWithPaper', () => {
  it("allows for the paper's rounding and sampling error", () => {
    const agrees = (paper: string, mean: number, standardDeviation = 0, resolution = 0) =>
      compareWithPaper(paper, { mean, standardDeviation, resolution }, 100, 2).agrees
    expect(agrees('.18', 0.1744)).toBe(false)
    expect(agrees('.18', 0.1751)).toBe(true)
    expect(agrees('.18', 0.1744, 0.0154, 0.001)).toBe(true)
    expect(agrees('4.0e-6', 4.04e-6)).toBe(true)
    expect(agrees('4.0e-6', 4.06e-6)).toBe(false)
    expect(agrees('4.0e-6', 0, 0, 0.001)).toBe(true)
    expect(agrees('', 1)).toBeNull()
  })
})
