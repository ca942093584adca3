import type { Run } from '../../lib/grading/checks/run.ts'
import type { Grader } from '../../lib/grading/grader/grader.ts'
import type { DebriefFindings, DebriefSpec, PlanBuilder } from '../../lib/grading/grader/lesson.ts'
import { buildSeededPlan, planRuns } from '../../lib/grading/grader/planned-runs.ts'
import type { ProgramMain } from './in-process-program.ts'
import { runPlan } from './run.ts'

/** Measures a task's debrief in this process. `other` stands in for earlier and reference programs. */
export async function measureDebrief(
  grader: Grader,
  main: ProgramMain,
  other = main,
): Promise<DebriefFindings> {
  const run = (program: ProgramMain, plan: PlanBuilder) =>
    runPlan(program, buildSeededPlan({ name: 'debrief', plan }, 1))
  return (grader.debrief as DebriefSpec).measure({
    getGradedRuns: (name) =>
      planRuns(grader, 1)
        .filter(({ scenario }) => scenario.name === name)
        .map(({ plan }) => runPlan(main, plan)) as [Run, ...Run[]],
    run: async (plan) => run(main, plan),
    runEarlier: async (task, plan) => ({ run: run(other, plan), label: `our ${task}` }),
    runReference: async (_, plan) => run(other, plan),
  })
}
