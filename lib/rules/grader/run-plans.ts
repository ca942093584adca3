import { bundleProgram } from '../../runtime/build/bundle.ts'
import type { Bundle } from '../../runtime/program/source-location.ts'
import type { ProgramRunner, SandboxRunOptions } from '../../runtime/sandbox/sandbox.ts'
import type { Plan } from '../../simulator/trace/plan.ts'
import type { Trace } from '../../simulator/trace/trace.ts'
import { Run } from '../checks/run.ts'

/** Runs every plan, even after one ends abnormally. */
export async function runBundle(
  sandbox: ProgramRunner,
  bundle: Bundle,
  plans: Plan[],
  options: SandboxRunOptions = {},
): Promise<Trace[]> {
  const traces: Trace[] = []
  await sandbox.run(bundle, plans, (trace) => traces.push(trace), { ...options, isFatal: () => false })
  return traces
}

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
    if (trace.end.kind === 'finished') results[index] = mapRun(new Run(trace))
  })
  return results
}
