import type { Bundle } from '../../runtime/program/source-location.ts'
import type { Plan } from '../../simulator/trace/plan.ts'
import type { Trace } from '../../simulator/trace/trace.ts'
import { Run } from '../checks/run.ts'
import { buildFailedResult, evaluateRun, uniqueById } from '../evaluate/evaluate.ts'
import { type GradingContext, restrictGraderToPlan } from '../grader/restrict-grader.ts'
import { runBundle } from '../grader/run-plans.ts'
import type { GradeEvent } from '../report/grade-event.ts'
import { runIdForPlan } from '../report/run-id.ts'

/** Runs a previously failing plan against the current version of the program. */
export async function rerunAndEvaluate(
  context: GradingContext,
  program: Bundle,
  plan: Plan,
): Promise<GradeEvent & { kind: 'rerun' }> {
  const [grader, traces] = await Promise.all([
    restrictGraderToPlan(context, plan),
    runBundle(context.sandbox, program, [plan]),
  ])
  const [trace] = traces as [Trace]
  const run = new Run(trace)
  const failed = evaluateRun(grader, run).findings.flatMap(({ check, finding }) =>
    finding.kind === 'fails' ? [buildFailedResult(check, context.task.number, { run, finding })] : [],
  )
  return { kind: 'rerun', id: runIdForPlan(context.task.number, plan), trace, failed: uniqueById(failed) }
}
