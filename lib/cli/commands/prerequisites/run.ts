import { loadPrerequisites } from '../../../course/study/prerequisites.ts'
import { findDependencies } from '../../../course/track/dependencies.ts'
import { allTasks, type Track } from '../../../course/track/load.ts'
import { isOptional, type Task } from '../../../course/track/task.ts'
import { renderPrerequisite } from '../../../render/study/study-entries.ts'
import { renderDependencies, renderTaskOrder } from '../../../render/study/task-order-text.ts'
import { createLanguageFinder, filterByTask, printEntries, resolveStudyScope } from '../../printing/study.ts'
import type { PrerequisitesInvocation } from './command.ts'

export async function run(invocation: PrerequisitesInvocation): Promise<number> {
  const { options, context } = invocation
  const { style, print } = context
  const scope = resolveStudyScope(invocation)
  const { root, track } = scope
  const prerequisites = filterByTask(loadPrerequisites(root, track, createLanguageFinder(invocation)), scope)
  if (options.json) {
    const tasks = (scope.tasks ?? allTasks(track)).map((entry) => taskToJson(entry, track))
    context.printJson({ prerequisites, tasks })
    return 0
  }
  await printEntries(prerequisites, renderPrerequisite, invocation)
  const tasks = allTasks(track)
  const sections = scope.tasks?.map((task) => renderDependencies(task, tasks, style))
  for (const lines of sections ?? [renderTaskOrder(tasks, style)]) print('', '', ...lines)
  return 0
}

/** `buildsOn` lists the direct dependencies, and `ground` the transitive ones. */
function taskToJson(task: Task, track: Track) {
  const { number, slug, title, builds } = task
  const dependencies = findDependencies(task, allTasks(track))
  return { task: number, slug, title, optional: isOptional(task), buildsOn: builds, ground: dependencies }
}
