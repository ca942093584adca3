import { allTasks, type Track } from '../../course/track/load.ts'
import { findPackageRoot } from '../../course/track/root.ts'
import type { Task } from '../../course/track/task.ts'
import type { Challenge } from '../../rules/grader/challenge.ts'
import { loadGrader } from '../../rules/grader/load-grader.ts'

const groups = ['outage', 'mistake', 'own'] as const

export type ListedChallenge = { task: Task; spec: Challenge; group: (typeof groups)[number] }

/** Every challenge: the outages, the top mistakes, and then those on the learner's own programs. */
export async function listChallenges(track: Track): Promise<ListedChallenge[]> {
  const byTask = await Promise.all(
    allTasks(track).map(async (task) => {
      const { challenges = [] } = await loadGrader(findPackageRoot(), task)
      return challenges.map(
        (spec): ListedChallenge => ({
          task,
          spec,
          group: spec.source ? 'outage' : spec.program ? 'mistake' : 'own',
        }),
      )
    }),
  )
  return groups.flatMap((group) => byTask.flat().filter((listed) => listed.group === group))
}
