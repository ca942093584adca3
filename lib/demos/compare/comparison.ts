import type { Run } from '../../rules/checks/run.ts'
import type { PlanDraft } from '../../simulator/trace/plan.ts'

/** Alternative designs for one problem, and the trials that measure their trade-offs. */
export type Comparison = {
  /** The name used on the command line, such as "push-pull". */
  slug: string
  title: string
  /** The problem statement, in one or two sentences. */
  question: string
  contenders: Contender[]
  trials: ComparisonTrial[]
  /** Introduces the decision, which has a row for each contender. */
  conclusion?: string
  /** Makes the comparison show its means beside published results. */
  paper?: PublishedResults
}

const defaultRuns = 5

/** How many seeds each contender runs each trial with. */
export function countRuns({ paper }: { paper?: PublishedResults | undefined }): number {
  return paper?.runs ?? defaultRuns
}

export type PublishedResults = {
  /** How many seeds each contender runs each trial with. At least 5. */
  runs: number
  /** By contender, trial and metric. Strings keep the printed precision, and a missing value is null. */
  values: (string | null)[][][]
  /** Paragraphs that follow the tables. They must be true of the results on any seed. */
  notes: string[]
}

export type Contender = {
  name: string
  /** A path relative to the package root. */
  program: string
  description: string
  /** Completes "choose it when". */
  chooseWhen: string
  /** What the design costs, as a phrase. */
  price: string
  /** With a `paper`, each contender has a table of its own. See `ComparisonTrial.explanation`. */
  explanation?: string
}

/** A scenario that every contender runs with the same seeds. */
export type ComparisonTrial = {
  /** Short and unique within the comparison, such as "crash". */
  name: string
  title: string
  /** The mechanism behind the table's main result, in one or two sentences. It must be true on any seed. */
  explanation?: string
  /** Receives the contender so that the plan can include requests that configure it. */
  plan(seed: number, contender: Contender): PlanDraft
  metrics: ComparisonMetric[]
  chart?: Chart
}

/** A cumulative count over time, plotted against a limit. It shows the first seed. */
type Chart = {
  caption: string
  limit: number
  /** The time of each increment in milliseconds, ascending. */
  incrementTimes(run: Run): number[]
}

export type ComparisonMetric = {
  /** The key in JSON output. */
  id: string
  heading: string
  /** A sentence that defines the metric, for the text below the tables. */
  legend?: string
  unit: 'count' | 'bytes' | 'ms'
  /** Set if the metric is a fraction of this many nodes. It may then be too rare for an interval based on its variance. */
  population?: number
  /** Returns null if the measured event never happened. */
  measure(run: Run): number | null
}

/** Counts runs. */
export type ComparisonProgress = { finished: number; total: number }

export type ComparisonResult = Omit<Comparison, 'trials'> & { seed: number; trials: ComparisonTrialResult[] }

export type ComparisonTrialResult = Pick<ComparisonTrial, 'name' | 'title'> & {
  explanation?: string | undefined
  metrics: Omit<ComparisonMetric, 'measure'>[]
  /** The means: one row per contender and one column per metric. Null if the measured event didn't happen in every run. */
  rows: (number | null)[][]
  /** By contender, metric and seed. */
  samples: (number | null)[][][]
  /** Set if the comparison has a `paper`, and indexed like `rows`. */
  estimates?: MetricEstimate[][]
  chart?: ComparisonChartData
}

/** A mean over several seeds, its approximate 95% confidence interval, and the paper's value. */
export type MetricEstimate = {
  mean: number
  low: number
  high: number
  published: string | null
  /** Whether the interval excludes every number that rounds to the published value. */
  differs: boolean
}

export type ComparisonChartData = Omit<Chart, 'incrementTimes'> & {
  until: number
  /** The intervals during which the network was partitioned. */
  partitions: { from: number; to: number }[]
  /** One series per contender. */
  incrementTimes: number[][]
}
