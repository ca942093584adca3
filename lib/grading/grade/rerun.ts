import type { Bundle } from '../../runtime/sandbox/source-location.ts'
import type { Plan } from '../../simulator/trace/plan.ts'
import type { Trace } from '../../simulator/trace/trace.ts'
import { indexTrace } from '../../simulator/trace/trace-index.ts'
import { buildFailedResult, evaluateRun } from './evaluate.ts'
import type { GradeEvent } from './grade-event.ts'
import { type GradingContext, restrictGraderToPlan } from './restrict-grader.ts'
import { runIdForPlan } from './run-id.ts'

/** Runs a previously failing plan against the current version of the program. */
export async function rerunAndEvaluate(
  context: GradingContext,
  program: Bundle,
  plan: Plan,
): Promise<GradeEvent & { kind: 'rerun' }> {
  const traces: Trace[] = []
  const [grader] = await Promise.all([
    restrictGraderToPlan(context, plan),
    context.sandbox.run(program, [plan], (trace) => traces.push(trace)),
  ])
  const [trace] = traces as [Trace]
  const run = { trace, index: indexTrace(trace) }
  const failed = evaluateRun(grader, run).findings.flatMap(({ check, finding }) =>
    finding.kind === 'fails' ? [buildFailedResult(check, context.task.number, { run, finding })] : [],
  )
  return { kind: 'rerun', id: runIdForPlan(context.task.number, plan), trace, failed }
}
