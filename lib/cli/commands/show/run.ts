import { allTasks, loadTrack } from '../../../course/track/load.ts'
import { requireTask } from '../../../course/track/resolve-task.ts'
import { readTaskSections } from '../../../course/track/task-sections.ts'
import { hasOutdatedStub } from '../../../course/workspace/create.ts'
import { findTaskLanguage } from '../../../course/workspace/current-program.ts'
import { locateWorkspace } from '../../../course/workspace/find.ts'
import { findStartingPoint } from '../../../course/workspace/reset.ts'
import { renderMarkdown } from '../../../render/format/markdown.ts'
import { renderSuggestedCommand } from '../../../render/format/suggested-command.ts'
import { wrap } from '../../../render/format/text.ts'
import {
  describeNewerStub,
  markStarHeadings,
  maxLessonWidth,
  renderCheckNames,
  renderProblemOutcome,
  renderProblemTable,
  renderTaskHeading,
} from '../../../render/print/task-overview.ts'
import { loadProblem } from '../../programs/load-problem.ts'
import { openSandbox } from '../../programs/open-sandbox.ts'
import type { ShowInvocation } from './command.ts'

export async function run({ args: [name = ''], options, context }: ShowInvocation): Promise<number> {
  const { print, notify } = context
  const style = { ...context.style, width: Math.min(context.style.width, maxLessonWidth) }
  const track = loadTrack()
  const task = requireTask(track, name, context.cwd)
  const workspace = locateWorkspace(context.cwd)
  const sections = readTaskSections(task, findTaskLanguage(workspace, task))
  // The task must stay readable on a machine that can't run programs. `replay` reports the error.
  const problem = await loadProblem(task, workspace, openSandbox(context)).catch(() => undefined)
  const legend = sections.checks.some(({ isStar }) => isStar)
    ? ` (${style.symbols.noStar} is an optional star)`
    : ''
  print(
    ...wrap(style.paint('title', `${task.number} ${task.title} (${task.level})`), style.width),
    ...renderMarkdown(sections.opening, style),
    '',
    renderTaskHeading('Problem', style),
    ...renderMarkdown(sections.problem, style),
    '',
    ...(problem ? renderProblemOutcome(problem, style) : []),
    ...(problem?.example ? ['', ...renderProblemTable(problem, style), ''] : []),
    ...renderSuggestedCommand('Watch it:', `npx workbench replay ${task.number}-problem`, style),
    '',
    renderTaskHeading('Idea', style),
    ...renderMarkdown(sections.idea, style),
    '',
    renderTaskHeading('Goal', style),
    ...renderMarkdown(sections.goal, style),
    '',
    renderTaskHeading(`Checks${legend}`, style),
    ...renderCheckNames(sections.checks, style),
  )
  if (options.all) print('', ...renderMarkdown(markStarHeadings(sections.details, style.symbols), style))
  else notify(`\nDetails and background: npx workbench show ${task.number} --all`)
  if (workspace && hasOutdatedStub(workspace, task)) notify(describeNewerStub(task.number))
  const from = workspace && findStartingPoint(workspace, task, allTasks(track))
  if (from) notify(`Start from your own code: npx workbench reset ${task.number} --from ${from.number}`)
  return 0
}
