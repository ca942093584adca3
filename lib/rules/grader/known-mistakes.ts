import type { Language } from '../../common/language.ts'
import { readCourseFile } from '../../course/installation/build-guard.ts'
import { type KeyMistake, mistakeFile, repairedFile } from '../../course/study/key-mistakes.ts'
import { type DiffHunk, diffPrograms } from '../../course/study/program-diff.ts'
import type { Task } from '../../course/track/task.ts'
import { listNamedMistakes } from '../mistakes/data-mistakes.ts'
import type { Mistake } from '../mistakes/mistake.ts'
import { loadGrader } from './load-grader.ts'

export type KnownMistake = Pick<Mistake, 'slug' | 'title' | 'cause' | 'fix'> & {
  /** The task that has the example program. */
  task: Task
  /** The numbers of all tasks whose graders detect it. A mistake about unusual data is listed only under `task`. */
  tasks: string[]
  /** The learner's language for `task`. */
  language: Language
  /** Absolute path of an example program that makes this mistake. It's always in TypeScript. */
  program: string
  /** Set if the task has a challenge with the same slug, on that program. */
  hasChallenge?: true
  /** Why it matters, in Markdown. Only set for the track's key mistakes. */
  whyItMatters?: string
  /** The changes that repair the example, in `language`. Only set for the track's key mistakes. */
  diff?: DiffHunk[]
}

/** Lists each mistake once, in the order of the examples' tasks. */
export async function loadKnownMistakes(
  root: string,
  tasks: readonly Task[],
  keyMistakes: readonly KeyMistake[],
  findLanguage: (task: Task) => Language = () => 'ts',
): Promise<KnownMistake[]> {
  const graders = await Promise.all(
    tasks.map(async (task) => ({ task, grader: await loadGrader(root, task) })),
  )
  const findTasks = (slug: string) =>
    graders.flatMap(({ task, grader }) =>
      grader.mistakes.some((other) => other.slug === slug) ? task.number : [],
    )
  return graders.flatMap(({ task, grader }) =>
    listNamedMistakes(grader).flatMap(({ slug, title, cause, fix, exampleTask = task.number }) => {
      if (exampleTask !== task.number) return []
      const keyMistake = keyMistakes.find((entry) => entry.slug === slug)
      const detecting = findTasks(slug)
      const language = findLanguage(task)
      const mistake = {
        task,
        tasks: detecting.length > 0 ? detecting : [task.number],
        slug,
        title,
        cause,
        fix,
        language,
        program: mistakeFile(task, slug),
        ...(grader.challenges?.some((challenge) => challenge.slug === slug) && {
          hasChallenge: true as const,
        }),
      }
      if (keyMistake === undefined) return mistake
      const { whyItMatters, repair } = keyMistake
      const diff = diffPrograms(
        readCourseFile(mistakeFile(task, slug, language)),
        readCourseFile(repairedFile(task, repair, language)),
      )
      return { ...mistake, whyItMatters, diff }
    }),
  )
}
