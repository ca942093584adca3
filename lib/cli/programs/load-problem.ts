import { buildExampleHistory } from '../../analysis/history/example-history.ts'
import { buildNetworkView, hasReplicaState } from '../../analysis/propagation/network-view.ts'
import { UserError } from '../../common/user-error.ts'
import { findPackageRoot } from '../../course/track/root.ts'
import type { Task } from '../../course/track/task.ts'
import type { Workspace } from '../../course/workspace/workspace.ts'
import { listPassedPrograms } from '../../grading/lesson/programs.ts'
import { runProblem } from '../../grading/lesson/run-problem.ts'
import type { LoadedProblem } from '../../render/print/task-overview.ts'
import { loadGrader } from '../../rules/grader/load-grader.ts'
import type { ProgramRunner } from '../../runtime/sandbox/sandbox.ts'

/** Runs a task's problem, on the learner's own program where possible. */
export async function loadProblem(
  task: Task,
  workspace: Workspace | undefined,
  sandbox: ProgramRunner,
): Promise<LoadedProblem> {
  const { problem, example } = await loadGrader(findPackageRoot(), task)
  if (problem === undefined) throw new UserError('no-problem', `Task ${task.number} has no problem run.`)
  const run = await runProblem(task, problem, { passed: listPassedPrograms(workspace), sandbox })
  const network = buildNetworkView(run.trace)
  if (example === undefined || !hasReplicaState(network)) return run
  return {
    ...run,
    example: {
      setup: problem.setup ?? example.setup,
      table: buildExampleHistory(network, example.table ?? {}),
    },
  }
}
