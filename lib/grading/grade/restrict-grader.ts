import { solutionFile } from '../../course/track/solutions.ts'
import type { Task } from '../../course/track/task.ts'
import type { ProgramRunner } from '../../runtime/sandbox/sandbox.ts'
import type { Plan } from '../../simulator/trace/plan.ts'
import type { Grader } from './grader.ts'
import { runPlans } from './run-plans.ts'

export type GradingContext = { task: Task; grader: Grader; sandbox: ProgramRunner }

/**
 * The grader for a run by itself. A plan from which things were left out may be one that no program can satisfy in every
 * way. Of a run of it only those checks are asked that our own solution passes there, and it need not bring about what
 * the scenario is for.
 */
export async function restrictGraderToPlan(
  { task, grader, sandbox }: GradingContext,
  plan: Plan,
): Promise<Grader> {
  if (plan.shrunkFrom === undefined) return grader
  const [fair = []] = await runPlans(solutionFile(task), [plan], sandbox, (run) =>
    grader.checks.filter(
      (check) => check.scenarios.includes(plan.scenario) && check.evaluate(run).kind === 'holds',
    ),
  )
  return {
    ...grader,
    checks: grader.checks.map((check) => (fair.includes(check) ? check : { ...check, scenarios: [] })),
    scenarios: grader.scenarios.map((scenario) => ({ ...scenario, coverageGoals: [] })),
  }
}
