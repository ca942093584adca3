import { bundleProgram } from '../../runtime/sandbox/bundle.ts'
import type { ProgramRunner } from '../../runtime/sandbox/sandbox.ts'
import type { Plan } from '../../simulator/trace/plan.ts'
import { indexTrace } from '../../simulator/trace/trace-index.ts'
import type { Run } from '../checks/run.ts'

/** What a program's run through each of some plans shows, in their order; undefined everywhere when it does not build. */
export async function runPlans<Shown>(
  file: string,
  plans: Plan[],
  sandbox: ProgramRunner,
  show: (run: Run) => Shown | undefined,
): Promise<(Shown | undefined)[]> {
  const shown: (Shown | undefined)[] = plans.map(() => undefined)
  const bundled = await bundleProgram(file)
  if (bundled.kind !== 'built') return shown
  await sandbox.run(bundled.bundle, plans, (trace, index) => {
    if (trace.end.kind === 'finished') shown[index] = show({ trace, index: indexTrace(trace) })
  })
  return shown
}
