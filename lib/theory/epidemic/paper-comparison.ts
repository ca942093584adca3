import type { PaperTable, RumorMetric } from './demers.ts'

/** A published value and our mean, with the half-width of our confidence interval. */
export type PaperComparison = {
  published: string
  simulated: number
  halfWidth: number
  agrees: boolean | null
}

export type ComparedTable = Pick<PaperTable, 'direction' | 'feedbackMode' | 'stopRule'> & {
  rows: ({ k: number } & { [metric in RumorMetric]: PaperComparison })[]
}

/** The paper doesn't say how many runs it averaged. */
export const assumedPaperRuns = 10

/**
 * The values agree if they differ by no more than both margins of error (`z` standard errors each) plus the paper's
 * rounding. `agrees` is null if the paper has no value. With zero variance, the margin comes from the rule of three.
 */
export function compareWithPaper(
  published: string,
  { mean, standardDeviation, resolution }: { mean: number; standardDeviation: number; resolution: number },
  runs: number,
  z: number,
): PaperComparison {
  const marginOfError = (count: number) =>
    standardDeviation > 0 ? (z * standardDeviation) / Math.sqrt(count) : (3 * resolution) / count
  const halfWidth = marginOfError(runs)
  if (published === '') return { published, simulated: mean, halfWidth, agrees: null }
  const agrees =
    Math.abs(Number(published) - mean) <=
    halfWidth + marginOfError(assumedPaperRuns) + maxRoundingError(published)
  return { published, simulated: mean, halfWidth, agrees }
}

/** Half a unit in the last printed digit. */
function maxRoundingError(printed: string): number {
  const [mantissa = '', exponent = '0'] = printed.split('e')
  const places = mantissa.split('.')[1]?.length ?? 0
  return 0.5 * 10 ** (Number(exponent) - places)
}
