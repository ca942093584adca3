import { poissonInterval, studentInterval } from '../../theory/statistics/mean-interval.ts'
import type { ConfidenceInterval } from '../../theory/statistics/wilson-interval.ts'
import type { ComparisonMetric, MetricEstimate } from './comparison.ts'

/** With fewer nodes counted over all runs, the samples are mostly zeros and ones, and their variance is unreliable. */
const minCountForVariance = 100

/** `runs` has one value per metric for each seed, and `published` has one per metric. */
export function estimateMetrics(
  metrics: Pick<ComparisonMetric, 'id' | 'population'>[],
  runs: (number | null)[][],
  published: (string | null)[],
): MetricEstimate[] {
  return metrics.map(({ id, population }, column) => {
    const samples = runs.map((values) => values[column] ?? null)
    if (!samples.every((sample) => sample !== null)) throw new Error(`A run has no value for "${id}".`)
    const mean = samples.reduce((sum, sample) => sum + sample, 0) / samples.length
    const interval = findInterval(samples, mean, population)
    const printed = published[column] ?? null
    return { mean, ...interval, published: printed, differs: printed !== null && excludes(interval, printed) }
  })
}

/** For a rare count, returns the wider bound on each side, so that a count of zero never looks certain. */
function findInterval(samples: number[], mean: number, population: number | undefined): ConfidenceInterval {
  const { low, high } = studentInterval(samples)
  if (population === undefined) return { low, high }
  const observed = population * samples.length
  const count = Math.round(mean * observed)
  if (count >= minCountForVariance) return { low: Math.max(0, low), high: Math.min(1, high) }
  const poisson = poissonInterval(count)
  return {
    low: Math.max(0, Math.min(low, poisson.low / observed)),
    high: Math.max(high, poisson.high / observed),
  }
}

/** A printed "1.7" stands for any number from 1.65 to 1.75. */
function excludes({ low, high }: ConfidenceInterval, printed: string): boolean {
  const rounding = 0.5 / 10 ** (printed.split('.')[1]?.length ?? 0)
  return Number(printed) + rounding < low || Number(printed) - rounding > high
}
