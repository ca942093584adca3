import { loadTrack, type Track } from '../../course/track/load.ts'
import { requireTask } from '../../course/track/resolve-task.ts'
import { findPackageRoot } from '../../course/track/root.ts'
import type { Task } from '../../course/track/task.ts'
import type { StudyRenderOptions } from '../../render/study/study-entries.ts'
import type { Invocation } from '../options/definition.ts'
import type { CliContext } from '../process/context.ts'

/** `task` is the --task filter, if any. */
export type StudyScope = { root: string; track: Track; task: Task | undefined }

export function resolveStudyScope({ options, context }: Invocation<{ task?: string }>): StudyScope {
  const root = findPackageRoot()
  const track = loadTrack(root)
  const task = options.task === undefined ? undefined : requireTask(track, options.task, context.cwd)
  return { root, track, task }
}

export function filterByTask<Entry extends { tasks: string[] }>(
  entries: Entry[],
  { task }: StudyScope,
): Entry[] {
  return task === undefined ? entries : entries.filter(({ tasks }) => tasks.includes(task.number))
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
