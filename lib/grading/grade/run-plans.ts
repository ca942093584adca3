import { bundleProgram } from '../../runtime/sandbox/bundle.ts'
import type { ProgramRunner } from '../../runtime/sandbox/sandbox.ts'
import type { Plan } from '../../simulator/trace/plan.ts'
import { indexTrace } from '../../simulator/trace/trace-index.ts'
import type { Run } from '../checks/run.ts'

/** Runs a program on each plan and maps the runs to results. A result is undefined if the build or that run failed. */
export async function runPlans<Result>(
  file: string,
  plans: Plan[],
  sandbox: ProgramRunner,
  mapRun: (run: Run) => Result | undefined,
): Promise<(Result | undefined)[]> {
  const results: (Result | undefined)[] = plans.map(() => undefined)
  const bundled = await bundleProgram(file)
  if (bundled.kind !== 'built') return results
  await sandbox.run(bundled.bundle, plans, (trace, index) => {
    if (trace.end.kind === 'finished') results[index] = mapRun({ trace, index: indexTrace(trace) })
  })
  return results
}
