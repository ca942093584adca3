import type { Bundle } from '../../runtime/program/source-location.ts'
import type { Plan } from '../../simulator/trace/plan.ts'
import type { Trace } from '../../simulator/trace/trace.ts'
import { Run } from '../checks/run.ts'
import { evaluateRun, listFailedResults } from '../evaluate/evaluate.ts'
import { superviseHeavyRuns } from '../evaluate/heavy-runs.ts'
import { classifyRun } from '../evaluate/run-outcome.ts'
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
  const grader = await restrictGraderToPlan(context, plan)
  const [trace] = (await runBundle(context.sandbox, program, [plan], superviseHeavyRuns(grader))) as [Trace]
  const evaluation = evaluateRun(grader, new Run(trace))
  const failed = listFailedResults(evaluation, context.task.number)
  return {
    kind: 'rerun',
    id: runIdForPlan(context.task.number, plan),
    trace,
    outcome: classifyRun(evaluation),
    failed,
  }
}
