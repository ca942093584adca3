import type { Bundle } from '../../runtime/program/bundle.ts'
import type { ProgramRunner, SandboxRunOptions } from '../../runtime/sandbox/sandbox.ts'
import type { Plan } from '../../simulator/trace/plan.ts'
import type { Trace } from '../../simulator/trace/trace.ts'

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
