import type { Language } from '../../common/language.ts'
import { ignoreUserError, UserError } from '../../common/user-error.ts'
import { loadTrack, type Track } from '../../course/track/load.ts'
import { requireTasks } from '../../course/track/resolve-task.ts'
import { findPackageRoot } from '../../course/track/root.ts'
import type { Task } from '../../course/track/task.ts'
import { findTaskLanguage } from '../../course/workspace/current-program.ts'
import { locateWorkspace } from '../../course/workspace/find.ts'
import type { StudyRenderOptions } from '../../render/study/study-entries.ts'
import type { Invocation } from '../options/definition.ts'
import type { CliContext } from '../process/context.ts'

/** `tasks` is the task or part to filter by, if any. `words` are the arguments that don't name it. */
export type StudyScope = { root: string; track: Track; tasks: Task[] | undefined; words: string[] }

/**
 * Reads the filter from --task or the first argument. A command that has other kinds of argument passes `taskPattern`,
 * because `concepts anti-entropy` names a term, and `mistakes 1` a mistake.
 */
export function resolveStudyScope(
  { args, options, context }: Invocation<{ task?: string }>,
  taskPattern = /./,
): StudyScope {
  const root = findPackageRoot()
  const track = loadTrack(root)
  const startsWithTask = taskPattern.test(args[0] ?? '')
  if (startsWithTask && options.task !== undefined)
    throw new UserError('two-tasks', 'Specify the task as an argument or with --task, not both.')
  const name = startsWithTask ? args[0] : options.task
  const tasks = name === undefined ? undefined : requireTasks(track, name, context.cwd)
  return { root, track, tasks, words: startsWithTask ? args.slice(1) : args }
}

/** Finds the language to show for a task: that of --lang, or else that of the task's current program. */
export function createLanguageFinder({
  options: { lang },
  context,
}: Invocation<{ lang?: Language }>): (task: Task) => Language {
  if (lang !== undefined) return () => lang
  // The study material needs no workspace, so one that can't be chosen doesn't block it.
  const workspace = ignoreUserError(() => locateWorkspace(context.cwd))
  return (task) => findTaskLanguage(workspace, task)
}

export const taskNumberPattern = /^\d+\.\d+$/

export function filterByTask<Entry extends { tasks: string[] }>(
  entries: Entry[],
  { tasks }: StudyScope,
): Entry[] {
  if (tasks === undefined) return entries
  return entries.filter((entry) => tasks.some(({ number }) => entry.tasks.includes(number)))
}

/** "task 1.1", "part 1" or "the course" */
export function describeScope({ tasks: [first, second] = [] }: StudyScope): string {
  if (first === undefined) return 'the course'
  return second ? `part ${first.subtrack.number}` : `task ${first.number}`
}

export async function loadStudyStyle({ style }: Pick<CliContext, 'style'>): Promise<StudyRenderOptions> {
  const { renderMarkdown } = await import('../../render/format/markdown.ts')
  return { ...style, render: renderMarkdown }
}

/** Prints entries as JSON, or as text separated by horizontal rules. */
export async function printEntries<Entry>(
  entries: Entry[],
  render: (entry: Entry, style: StudyRenderOptions) => string[],
  { options, context }: Invocation<{ json?: true }>,
): Promise<void> {
  if (options.json) return context.printJson(entries)
  const style = await loadStudyStyle(context)
  const separator = ['', style.paint('quiet', style.symbols.rule.repeat(Math.min(style.width, 40))), '']
  for (const [index, entry] of entries.entries()) {
    context.print(...(index === 0 ? [] : separator), ...render(entry, style))
  }
}
