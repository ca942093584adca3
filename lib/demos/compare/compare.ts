import path from 'node:path'
import { Run } from '../../grading/checks/run.ts'
import { bundleProgram } from '../../runtime/build/bundle.ts'
import type { ProgramRunner } from '../../runtime/sandbox/sandbox.ts'
import type { Trace } from '../../simulator/trace/trace.ts'
import type { Comparison, ComparisonChartData, ComparisonResult, Contender } from './comparison.ts'

export type ComparisonOptions = {
  comparison: Comparison
  /** The base folder for the contenders' program paths. */
  root: string
  seed: number
  sandbox: ProgramRunner
}

/** Runs every contender through every trial. Throws if a run ends early, since the programs are ours. */
export async function runComparison({
  comparison,
  root,
  seed,
  sandbox,
}: ComparisonOptions): Promise<ComparisonResult> {
  const { slug, title, question, contenders, trials } = comparison
  const valuesByContender: (number | null)[][][] = []
  const charts = new Map<number, ComparisonChartData>()
  for (const contender of contenders) {
    const bundled = await bundleProgram(path.join(root, contender.program))
    if (bundled.kind === 'build-error') throw new Error(`${contender.name}: ${bundled.error.message}`)
    const plans = trials.map(({ name, plan }) => ({ scenario: name, seed, ...plan(seed, contender) }))
    const values: (number | null)[][] = []
    await sandbox.run(bundled.bundle, plans, (trace, index) => {
      if (trace.end.kind !== 'finished') throw new Error(describeFailure(contender, trace))
      const run = new Run(trace)
      values[index] = trials[index]?.metrics.map(({ measure }) => measure(run) ?? null) ?? []
      const chart = trials[index]?.chart
      if (chart === undefined) return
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
    valuesByContender.push(values)
  }
  return {
    slug,
    title,
    question,
    seed,
    contenders,
    trials: trials.map(({ name, title, metrics }, index) => {
      const chart = charts.get(index)
      return {
        name,
        title,
        metrics: metrics.map(({ measure: _, ...metric }) => metric),
        rows: valuesByContender.map((values) => values[index] ?? []),
        ...(chart === undefined ? {} : { chart }),
      }
    }),
  }
}

function describeFailure({ name, program }: Contender, { plan, end }: Trace): string {
  return `"${name}" (${program}) didn't finish "${plan.scenario}", seed ${plan.seed}: ${end.kind} at ${end.at} ms.`
}
