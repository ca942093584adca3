import path from 'node:path'
import { averageSamples } from '../../common/collections.ts'
import { formatTime } from '../../common/format.ts'
import { Run } from '../../rules/checks/run.ts'
import { bundleProgram } from '../../runtime/kinds/bundle.ts'
import type { ProgramRunner } from '../../runtime/sandbox/sandbox.ts'
import { toSeededPlan } from '../../simulator/trace/start-times.ts'
import type { Trace } from '../../simulator/trace/trace.ts'
import type {
  Comparison,
  ComparisonChartData,
  ComparisonProgress,
  ComparisonResult,
  ComparisonTrial,
  Contender,
} from './comparison.ts'
import { countRuns } from './comparison.ts'
import { estimateMetrics } from './estimates.ts'

export type ComparisonOptions = {
  comparison: Comparison
  /** The base folder for the contenders' program paths. */
  root: string
  seed: number
  sandbox: ProgramRunner
  /** Called after each run. */
  onProgress?: (progress: ComparisonProgress) => void
}

/** Runs every contender through every trial. Throws if a run ends early, since the programs are ours. */
export async function runComparison({
  comparison,
  root,
  seed,
  sandbox,
  onProgress,
}: ComparisonOptions): Promise<ComparisonResult> {
  const { slug, title, question, contenders, trials, conclusion, paper } = comparison
  // Different values of `seed` share no runs.
  const runCount = countRuns(comparison)
  const seeds = Array.from({ length: runCount }, (_, run) => seed * runCount + run)
  const total = contenders.length * trials.length * seeds.length
  let finished = 0
  /** By contender, trial, seed and metric. */
  const samples: (number | null)[][][][] = []
  const charts = new Map<number, ComparisonChartData>()
  for (const contender of contenders) {
    const bundled = await bundleProgram(path.join(root, contender.program))
    if (bundled.kind === 'build-error') throw new Error(`${contender.name}: ${bundled.error.message}`)
    const plans = trials.flatMap(({ name, plan }) =>
      seeds.map((seed) => toSeededPlan(name, seed, plan(seed, contender))),
    )
    const samplesByTrial = trials.map((): (number | null)[][] => [])
    await sandbox.run(bundled.bundle, plans, (trace, planIndex) => {
      if (trace.end.kind !== 'finished') throw new Error(describeFailure(contender, trace))
      const index = Math.floor(planIndex / seeds.length)
      const { metrics, chart } = trials[index] as ComparisonTrial
      const run = new Run(trace)
      samplesByTrial[index]?.push(metrics.map(({ measure }) => measure(run)))
      onProgress?.({ finished: ++finished, total })
      if (chart === undefined || planIndex % seeds.length > 0) return
      const { incrementTimes, caption, limit } = chart
      const partitions = run.partitions.map(({ from, to }) => ({ from, to }))
      const series = charts.get(index)?.incrementTimes ?? []
      charts.set(index, {
        caption,
        limit,
        until: trace.plan.until,
        partitions,
        incrementTimes: [...series, incrementTimes(run)],
      })
    })
    samples.push(samplesByTrial)
  }
  return {
    slug,
    title,
    question,
    seed,
    contenders,
    ...(conclusion && { conclusion }),
    ...(paper && { paper }),
    trials: trials.map(({ name, title, explanation, metrics }, index) => {
      const chart = charts.get(index)
      const runsByContender = samples.map((samplesByTrial) => samplesByTrial[index] ?? [])
      const estimates =
        paper &&
        runsByContender.map((runs, row) => estimateMetrics(metrics, runs, paper.values[row]?.[index] ?? []))
      const trialSamples = runsByContender.map((runs) =>
        metrics.map((_, column) => runs.map((values) => values[column] ?? null)),
      )
      return {
        name,
        title,
        explanation,
        metrics: metrics.map(({ measure: _, ...metric }) => metric),
        rows: trialSamples.map((row) => row.map(averageSamples)),
        samples: trialSamples,
        ...(estimates && { estimates }),
        ...(chart === undefined ? {} : { chart }),
      }
    }),
  }
}

function describeFailure({ name, program }: Contender, { plan, end }: Trace): string {
  return `"${name}" (${program}) didn't finish "${plan.scenario}", seed ${plan.seed}: ${end.kind} at ${formatTime(end.at)}.`
}
