import { loadTrack, type Track } from '../course/track/load.ts'
import { findPackageRoot } from '../course/track/root.ts'
import type { Task } from '../course/track/task.ts'
import { loadMarkdownRenderer } from '../ui/text/markdown.ts'
import type { StudyRenderOptions } from '../ui/text/study/sections.ts'
import type { Invocation } from './command.ts'
import type { CliContext } from './context.ts'
import { requireTask } from './resolve-task.ts'

/** Where the study texts are, and the task that was asked for, if one was. */
export type StudyScope = { root: string; track: Track; task: Task | undefined }

export function resolveStudyScope({ options, context }: Invocation): StudyScope {
  const root = findPackageRoot()
  const track = loadTrack(root)
  const task = options.task === undefined ? undefined : requireTask(track, options.task, context.cwd)
  return { root, track, task }
}

/** Those that belong to a task; all when none was asked for. */
export function filterByTask<Kind extends { tasks: string[] }>(
  entries: Kind[],
  { task }: StudyScope,
): Kind[] {
  return task === undefined ? entries : entries.filter(({ tasks }) => tasks.includes(task.number))
}

export async function loadStudyStyle({ style }: Pick<CliContext, 'style'>): Promise<StudyRenderOptions> {
  return { ...style, render: await loadMarkdownRenderer() }
}

/** Prints entries as JSON, or one below the other with a rule between them. */
export async function printEntries<Kind>(
  entries: Kind[],
  text: (entry: Kind, pen: StudyRenderOptions) => string[],
  { options, context }: Invocation,
): Promise<void> {
  if (options.json) return context.print(JSON.stringify(entries, null, 2))
  const pen = await loadStudyStyle(context)
  const between = ['', pen.paint('quiet', pen.symbols.rule.repeat(Math.min(pen.width, 40))), '']
  for (const [index, entry] of entries.entries()) {
    context.print(...(index === 0 ? [] : between), ...text(entry, pen))
  }
}
