import { type KeyMistake, mistakeFile } from '../../course/track/study/key-mistakes.ts'
import type { Task } from '../../course/track/task.ts'
import { loadGrader } from './load-grader.ts'

export type KnownMistake = {
  task: Task
  slug: string
  title: string
  cause: string
  fix: string
  /** Absolute path of an example program that makes this mistake. */
  program: string
  /** Why it matters, in Markdown. Only set for the track's key mistakes. */
  whyItMatters?: string
}

export async function loadKnownMistakes(
  root: string,
  tasks: readonly Task[],
  keyMistakes: readonly KeyMistake[],
): Promise<KnownMistake[]> {
  const graders = await Promise.all(
    tasks.map(async (task) => ({ task, grader: await loadGrader(root, task) })),
  )
  return graders.flatMap(({ task, grader }) =>
    grader.mistakes.map(({ slug, title, cause, fix }) => {
      const keyMistake = keyMistakes.find((entry) => entry.slug === slug && entry.tasks.includes(task.number))
      const mistake = { task, slug, title, cause, fix, program: mistakeFile(task, slug) }
      return keyMistake ? { ...mistake, whyItMatters: keyMistake.whyItMatters } : mistake
    }),
  )
}
