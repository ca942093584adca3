import { evaluateRun, hasFailed } from '../../../grading/evaluate/evaluate.ts'
import { amendReport, type GradeResult } from '../../../grading/grade/result.ts'
import { describeStackTrace } from '../../../report/exit-context.ts'
import { Run } from '../../../rules/checks/run.ts'
import type { Grader } from '../../../rules/grader/grader.ts'
import type { TimedTrace, Trace } from '../../../simulator/trace/trace.ts'

export type StormDiagnoser = (trace: Trace) => Promise<Trace>

/** A storm makes a run late, so it must be found before a failure is blamed on the machine. */
export async function diagnoseStorms(
  grader: Grader,
  runs: TimedTrace[],
  diagnose: StormDiagnoser,
): Promise<TimedTrace[]> {
  const diagnosed: TimedTrace[] = []
  for (const run of runs) {
    const isFailure = hasFailed(evaluateRun(grader, new Run(run.trace)))
    diagnosed.push(isFailure ? { ...run, trace: await diagnose(run.trace) } : run)
  }
  return diagnosed
}

/** Prefers the run that the report shows to `otherRun`. */
export function addStackTrace(result: GradeResult, otherRun: Trace | undefined): GradeResult {
  const run = result.featuredRun?.stackTrace ? result.featuredRun : otherRun
  if (run?.stackTrace === undefined) return result
  const message = `In the ${run.plan.scenario} run, ${describeStackTrace(run.stackTrace)}`
  return amendReport(result, { notes: [{ id: 'stack-trace', message }, ...(result.report.notes ?? [])] })
}
