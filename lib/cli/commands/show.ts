import type { Task } from '../../course/track/task.ts'
import { readTaskSections } from '../../course/track/task-sections.ts'
import { loadMarkdownRenderer } from '../../ui/text/markdown.ts'
import { renderTaskOverview } from '../../ui/text/task-overview.ts'
import { wrap } from '../../ui/text/text.ts'
import type { Invocation } from '../command.ts'
import { resolveTask } from '../resolve-task.ts'

export async function run({ args: [name = ''], options, context }: Invocation): Promise<number> {
  const { style, print, notify } = context
  const task = resolveTask(name, context)
  const text = readTaskSections(task)
  const render = await loadMarkdownRenderer()
  print(...wrap(style.paint('title', `${task.number} ${task.title} (${task.level})`), style.width), '')
  print(...renderTaskOverview(text, render, style))
  if (options.all) print('', ...render(text.details, style))
  else notify(more(task))
  return 0
}

/** One line, so that all of it fits a small terminal. */
const more = ({ number }: Task) => `\nDetails, and why it matters: npx workbench show ${number} --all`
