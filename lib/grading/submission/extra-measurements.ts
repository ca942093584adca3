import { findPackageRoot } from '../../course/track/root.ts'
import type { TaskSubmission } from '../../course/workspace/submission.ts'
import type { ProgramRunner } from '../../runtime/sandbox/sandbox.ts'
import type { BenchmarkResult } from '../grade/benchmark.ts'
import type { ReferenceComparison } from '../grade/references.ts'

/** Ungraded comparisons with reference programs, which some tasks define. */
export type ExtraMeasurements = { references?: ReferenceComparison; benchmark?: BenchmarkResult }

export async function measureExtras(
  sandbox: ProgramRunner,
  { task, file }: TaskSubmission,
  seed: number,
): Promise<ExtraMeasurements> {
  const { loadGrader } = await import('../grade/load-grader.ts')
  const grader = await loadGrader(findPackageRoot(), task)
  const job = { task, grader, file, seed, sandbox }
  const references =
    grader.references && (await (await import('../grade/references.ts')).compareWithReferences(job))
  const benchmark = grader.benchmark && (await (await import('../grade/benchmark.ts')).benchmarkStore(job))
  return { ...(references && { references }), ...(benchmark && { benchmark }) }
}
