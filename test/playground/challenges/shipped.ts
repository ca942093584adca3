import { allTasks, loadTrack } from '../../../lib/course/track/load.ts'
import { findPackageRoot } from '../../../lib/course/track/root.ts'
import { loadGrader } from '../../../lib/rules/grader/load-grader.ts'

const graders = await Promise.all(
  allTasks(loadTrack()).map(async (task) => ({ task, grader: await loadGrader(findPackageRoot(), task) })),
)

export const shippedChallenges = graders.flatMap(({ task, grader }) =>
  (grader.challenges ?? []).map((challenge) => ({
    name: `${task.number} ${challenge.slug}`,
    task,
    grader,
    challenge,
  })),
)
