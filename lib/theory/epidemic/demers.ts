import type { Rng } from '../../simulator/random.ts'
import type { RumorConfig, RumorResult } from './rumor.ts'
import { RumorSimulation } from './run-rumor.ts'

/** See RumorResult for definitions. */
export const rumorMetrics = ['residue', 'traffic', 'maxDelay', 'meanDelay'] as const
export type RumorMetric = (typeof rumorMetrics)[number]

/** A table from the paper, with one row per k. Values are strings to preserve their printed precision. */
export type PaperTable = Pick<RumorConfig, 'direction' | 'feedbackMode' | 'stopRule'> & {
  rows: { [metric in RumorMetric]: string }[]
}

/**
 * Tables 1 to 3 of A. Demers et al., "Epidemic algorithms for replicated database maintenance", PODC 1987, for 1,000
 * sites. The paper calls the metrics s, m, t_last and t_ave. We couldn't verify t_ave for Table 3, so it's omitted.
 */
export const demersPaper: { nodes: number; tables: PaperTable[] } = {
  nodes: 1000,
  tables: [
    {
      direction: 'push',
      feedbackMode: 'feedback',
      stopRule: 'counter',
      rows: zipColumns(
        ['.18', '.037', '.011', '.0036', '.0012'],
        ['1.7', '3.3', '4.5', '5.6', '6.7'],
        ['16.8', '16.9', '17.4', '17.5', '17.7'],
        ['11.0', '12.1', '12.5', '12.7', '12.8'],
      ),
    },
    {
      direction: 'push',
      feedbackMode: 'blind',
      stopRule: 'coin',
      rows: zipColumns(
        ['.96', '.20', '.060', '.021', '.008'],
        ['.04', '1.6', '2.8', '3.9', '4.9'],
        ['38', '33', '32', '32', '32'],
        ['19', '17', '15', '14.1', '13.8'],
      ),
    },
    {
      direction: 'pull',
      feedbackMode: 'feedback',
      stopRule: 'counter',
      rows: zipColumns(['3.1e-2', '5.8e-4', '4.0e-6'], ['2.7', '4.5', '6.1'], ['17.6', '15.4', '14.0'], []),
    },
  ],
}

function zipColumns(
  residue: string[],
  traffic: string[],
  maxDelay: string[],
  meanDelay: string[],
): PaperTable['rows'] {
  return residue.map((s, index) => ({
    residue: s,
    traffic: traffic[index] ?? '',
    maxDelay: maxDelay[index] ?? '',
    meanDelay: meanDelay[index] ?? '',
  }))
}

/** `resolution` is the smallest possible difference between two runs. */
export type RumorStats = {
  [metric in RumorMetric]: { mean: number; standardDeviation: number; resolution: number }
}

/** Accumulates statistics over repeated simulations. */
export class RumorExperiment {
  #runs = 0
  readonly #simulation: RumorSimulation
  readonly #nodes: number
  readonly #sums = rumorMetrics.map((metric) => ({ metric, sum: 0, squares: 0 }))

  constructor(config: RumorConfig) {
    this.#simulation = new RumorSimulation(config)
    this.#nodes = config.nodes
  }

  run(rng: Rng): void {
    const result: RumorResult = this.#simulation.run(rng)
    this.#runs++
    for (const sums of this.#sums) {
      sums.sum += result[sums.metric]
      sums.squares += result[sums.metric] ** 2
    }
  }

  get stats(): RumorStats {
    const entries = this.#sums.map(({ metric, sum, squares }) => {
      const mean = sum / this.#runs
      const standardDeviation = Math.sqrt(Math.max(0, squares / this.#runs - mean ** 2))
      const resolution = metric === 'residue' || metric === 'traffic' ? 1 / this.#nodes : 1
      return [metric, { mean, standardDeviation, resolution }]
    })
    return Object.fromEntries(entries) as RumorStats
  }
}
