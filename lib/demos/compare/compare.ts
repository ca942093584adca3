import path from 'node:path'
import { findPartitions } from '../../grading/checks/network/partitions.ts'
import { bundleProgram } from '../../runtime/sandbox/bundle.ts'
import type { ProgramRunner } from '../../runtime/sandbox/sandbox.ts'
import type { Bundle } from '../../runtime/sandbox/source-location.ts'
import type { Trace } from '../../simulator/trace/trace.ts'
import { indexTrace } from '../../simulator/trace/trace-index.ts'
import type { Comparison, ComparisonChartData, ComparisonResult, Contender } from './comparison.ts'

export type ComparisonOptions = {
  comparison: Comparison
  /** The folder that the contenders' files are named from. */
  root: string
  seed: number
  sandbox: ProgramRunner
}

/** Puts every contender through every trial with this seed. One that does not run to its end is our own mistake. */
export async function runComparison({
  comparison,
  root,
  seed,
  sandbox,
}: ComparisonOptions): Promise<ComparisonResult> {
  const { slug, title, question, contenders, trials } = comparison
  const columns: (number | null)[][][] = []
  const charts = new Map<number, ComparisonChartData>()
  for (const contender of contenders) {
    const bundle = await bundleOf(contender, root)
    const plans = trials.map(({ name, plan }) => ({ scenario: name, seed, ...plan(seed, contender) }))
    const values: (number | null)[][] = []
    await sandbox.run(bundle, plans, (trace, index) => {
      if (trace.end.kind !== 'finished') throw new Error(broke(contender, trace))
      const run = { trace, index: indexTrace(trace) }
      values[index] = trials[index]?.metrics.map(({ measure }) => measure(run) ?? null) ?? []
      const chart = trials[index]?.chart
      if (chart === undefined) return
      const { moments, caption, limit } = chart
      const cuts = findPartitions(run).map(({ from, to }) => ({ from, to }))
      const before = charts.get(index)?.moments ?? []
      charts.set(index, { caption, limit, until: trace.plan.until, cuts, moments: [...before, moments(run)] })
    })
    columns.push(values)
  }
  return {
    ...{ slug, title, question, seed, contenders },
    trials: trials.map(({ name, title: story, metrics }, index) => {
      const chart = charts.get(index)
      return {
        name,
        title: story,
        metrics: metrics.map(({ measure: _, ...figure }) => figure),
        rows: columns.map((values) => values[index] ?? []),
        ...(chart === undefined ? {} : { chart }),
      }
    }),
  }
}

async function bundleOf({ name, program }: Contender, root: string): Promise<Bundle> {
  const bundled = await bundleProgram(path.join(root, program))
  if (bundled.kind === 'build-error') throw new Error(`${name}: ${bundled.problem.message}`)
  return bundled.bundle
}

function broke({ name, program }: Contender, { plan, end }: Trace): string {
  return `"${name}" (${program}) did not come to the end of "${plan.scenario}", seed ${plan.seed}: ${end.kind} at ${end.at} ms.`
}
