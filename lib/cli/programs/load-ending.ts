import { allTasks, loadTrack } from '../../course/track/load.ts'
import { readTaskSections } from '../../course/track/task-sections.ts'
import { getTaskProgress } from '../../course/workspace/progress.ts'
import { readProgress } from '../../course/workspace/read-progress.ts'
import type { Workspace } from '../../course/workspace/workspace.ts'
import { compareOwnPrograms } from '../../demos/compare/own-programs.ts'
import { listPassedPrograms } from '../../grading/lesson/programs.ts'
import type { ProgramRunner } from '../../runtime/sandbox/sandbox.ts'
import type { Ending } from '../../ui/text/ending-text.ts'

/** Takes a few seconds, because it runs all of the learner's broadcast programs. */
export async function loadEnding(workspace: Workspace, sandbox: ProgramRunner): Promise<Ending> {
  const { progress } = readProgress(workspace)
  const entries = allTasks(loadTrack()).map((task) => {
    const { status, stars } = getTaskProgress(progress, task)
    return {
      task,
      status,
      stars,
      maxStars: readTaskSections(task).checks.filter(({ isStar }) => isStar).length,
    }
  })
  return { entries, comparison: await compareOwnPrograms(listPassedPrograms(workspace), sandbox) }
}
