import { sum } from '../../lib/common/collections.ts'

export function computeMoments(values: number[]): { mean: number; stdDev: number } {
  const mean = sum(values) / values.length
  return { mean, stdDev: Math.sqrt(sum(values.map((value) => (value - mean) ** 2)) / values.length) }
}
