import { findPackageRoot } from '../course/track/root.ts'
import type { BenchmarkResult } from '../grading/grade/benchmark.ts'
import type { ReferenceComparison } from '../grading/grade/references.ts'
import type { ProgramRunner } from '../runtime/sandbox/sandbox.ts'
import type { CliContext } from './context.ts'
import type { TaskSubmission } from './submission.ts'

/** What some tasks measure besides the grading: the program among others that do the same. Named as in `--json`. */
export type ExtraMeasurements = { landmarks?: ReferenceComparison; benchmark?: BenchmarkResult }

export async function measureExtras(
  sandbox: ProgramRunner,
  { task, file }: TaskSubmission,
  seed: number,
): Promise<ExtraMeasurements> {
  const { loadGrader } = await import('../grading/grade/load-grader.ts')
  const grader = await loadGrader(findPackageRoot(), task)
  const job = { task, grader, file, seed, sandbox }
  const landmarks =
    grader.references && (await (await import('../grading/grade/references.ts')).compareWithReferences(job))
  const benchmark =
    grader.benchmark && (await (await import('../grading/grade/benchmark.ts')).benchmarkStore(job))
  return { ...(landmarks && { landmarks }), ...(benchmark && { benchmark }) }
}

/** The tables and charts of what was measured, each with an empty line before it. */
export async function renderExtras(
  { landmarks, benchmark }: ExtraMeasurements,
  { style }: CliContext,
): Promise<string[]> {
  const lines: string[] = []
  if (landmarks !== undefined) {
    const { renderCostChart } = await import('../ui/text/comparison/cost-chart.ts')
    lines.push('', ...renderCostChart(landmarks, style))
  }
  if (benchmark !== undefined) {
    const { renderBenchmarkChart } = await import('../ui/text/comparison/benchmark-chart.ts')
    lines.push('', ...renderBenchmarkChart(benchmark, style))
  }
  return lines
}
