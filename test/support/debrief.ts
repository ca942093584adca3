import type { Run } from '../../lib/rules/checks/run.ts'
import type { Grader } from '../../lib/rules/grader/grader.ts'
import type { DebriefFindings, DebriefSpec, PlanBuilder } from '../../lib/rules/grader/lesson.ts'
import { buildSeededPlan, planRuns } from '../../lib/rules/grader/planned-runs.ts'
import type { Plan } from '../../lib/simulator/trace/plan.ts'
import type { ProgramMain } from './in-process-program.ts'
import { runPlan } from './run.ts'

/**
 * Measures a task's debrief in this process. `other` stands in for earlier and reference programs, and `overrides`
 * apply to every plan.
 */
export async function measureDebrief(
  grader: Grader,
  main: ProgramMain,
  other = main,
  overrides: Partial<Plan> = {},
): Promise<DebriefFindings> {
  const run = (program: ProgramMain, plan: PlanBuilder) =>
    runPlan(program, { ...buildSeededPlan({ name: 'debrief', plan }, 1), ...overrides })
  return (grader.debrief as DebriefSpec).measure({
    getGradedRuns: (name) =>
      planRuns(grader, 1)
        .filter(({ scenario }) => scenario.name === name)
        .map(({ plan }) => runPlan(main, { ...plan, ...overrides })) as [Run, ...Run[]],
    run: async (plan) => run(main, plan),
    runEarlier: async (task, plan) => ({ run: run(other, plan), label: `our ${task}` }),
    runReference: async (_, plan) => run(other, plan),
  })
}
