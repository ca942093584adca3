import { allTasks, loadTrack } from '../../course/track/load.ts'
import { requireTask } from '../../course/track/resolve-task.ts'
import { readTaskSections } from '../../course/track/task-sections.ts'
import { locateWorkspace } from '../../course/workspace/learner.ts'
import { findStartingPoint } from '../../course/workspace/reset.ts'
import { loadMarkdownRenderer } from '../../ui/text/markdown.ts'
import { renderTaskOverview } from '../../ui/text/task-overview.ts'
import { wrap } from '../../ui/text/text.ts'
import type { Invocation } from '../command.ts'

export async function run({ args: [name = ''], options, context }: Invocation): Promise<number> {
  const { style, print, notify } = context
  const track = loadTrack()
  const task = requireTask(track, name, context.cwd)
  const sections = readTaskSections(task)
  const render = await loadMarkdownRenderer()
  print(...wrap(style.paint('title', `${task.number} ${task.title} (${task.level})`), style.width), '')
  print(...renderTaskOverview(sections, render, style))
  if (options.all) print('', ...render(sections.details, style))
  else notify(`\nDetails and background: npx workbench show ${task.number} --all`)
  const workspace = locateWorkspace(context.cwd)
  const from = workspace && findStartingPoint(workspace, task, allTasks(track))
  if (from) notify(`Start from your own code: npx workbench reset ${task.number} --from ${from.number}`)
  return 0
}
