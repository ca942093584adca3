import { allTasks, loadTrack } from '../../course/track/load.ts'
import { findPackageRoot } from '../../course/track/root.ts'
import { countTaskStars } from '../../course/track/task-sections.ts'
import { findTaskLanguage } from '../../course/workspace/current-program.ts'
import { countEarnedStars, getTaskProgress, readProgress } from '../../course/workspace/progress.ts'
import type { Workspace } from '../../course/workspace/workspace.ts'
import { compareOwnPrograms, type OwnComparisonOptions } from '../../demos/compare/own-programs.ts'
import { listPassedPrograms } from '../../grading/lesson/programs.ts'
import type { Ending } from '../../render/print/ending-text.ts'
import { explainNotApplicable, toIntegerGrader } from '../../rules/grader/integer-grader.ts'
import { loadGrader } from '../../rules/grader/load-grader.ts'
import type { ProgramRunner } from '../../runtime/sandbox/sandbox.ts'

/** Takes seconds, or most of a minute in Go, because it runs all of the learner's broadcast programs and CRDTs. */
export async function loadEnding(
  workspace: Workspace,
  sandbox: ProgramRunner,
  options: OwnComparisonOptions,
): Promise<Ending> {
  const entries = await loadEndingEntries(workspace)
  return { entries, comparison: await compareOwnPrograms(listPassedPrograms(workspace), sandbox, options) }
}

/** What the learner has earned in each task, and what the task offers. It runs no programs. */
export function loadEndingEntries(workspace: Workspace): Promise<Ending['entries']> {
  const progress = readProgress(workspace)
  return Promise.all(
    allTasks(loadTrack()).map(async (task) => {
      const grader = await loadGrader(findPackageRoot(), task)
      const graded = findTaskLanguage(workspace, task) === 'go' ? toIntegerGrader(grader) : grader
      const { status, challenges } = getTaskProgress(progress, task)
      return {
        task,
        status,
        stars: countEarnedStars(progress, task),
        maxStars: countTaskStars(task),
        unreachableStars: graded.checks.filter((check) => check.isStar && explainNotApplicable(graded, check))
          .length,
        challenges,
        allChallenges: grader.challenges?.map(({ slug }) => slug),
      }
    }),
  )
}
