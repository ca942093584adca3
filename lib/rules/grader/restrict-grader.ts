import { solutionFile } from '../../course/track/solutions.ts'
import type { Task } from '../../course/track/task.ts'
import type { ProgramRunner } from '../../runtime/sandbox/sandbox.ts'
import type { Plan } from '../../simulator/trace/plan.ts'
import type { Grader } from './grader.ts'
import { runPlans } from './run-plans.ts'

export type GradingContext = { task: Task; grader: Grader; sandbox: ProgramRunner }

/**
 * A shrunk plan may make some checks impossible to pass. For such a plan, this keeps only the checks that the reference
 * solution passes, and drops the coverage goals.
 */
export async function restrictGraderToPlan(
  { task, grader, sandbox }: GradingContext,
  plan: Plan,
): Promise<Grader> {
  if (plan.shrunkFrom === undefined) return grader
  const [passable = []] = await runPlans(solutionFile(task), [plan], sandbox, (run) =>
    grader.checks.filter(
      (check) => check.scenarios.includes(plan.scenario) && check.evaluate(run).kind === 'holds',
    ),
  )
  return {
    ...grader,
    checks: grader.checks.map((check) => (passable.includes(check) ? check : { ...check, scenarios: [] })),
    scenarios: grader.scenarios.map((scenario) => ({ ...scenario, coverageGoals: [] })),
  }
}
