import type { Bundle } from '../../runtime/sandbox/source-location.ts'
import type { Plan } from '../../simulator/trace/plan.ts'
import type { Trace } from '../../simulator/trace/trace.ts'
import { Run } from '../checks/run.ts'
import { buildFailedResult, evaluateRun, uniqueById } from './evaluate.ts'
import type { GradeEvent } from './grade-event.ts'
import { type GradingContext, restrictGraderToPlan } from './restrict-grader.ts'
import { runIdForPlan } from './run-id.ts'
import { runBundle } from './run-plans.ts'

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
