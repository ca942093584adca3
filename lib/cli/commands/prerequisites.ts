import { findDependencies } from '../../course/track/dependencies.ts'
import { allTasks, type Track } from '../../course/track/load.ts'
import { loadPrerequisites } from '../../course/track/study/prerequisites.ts'
import { isOptional, type Task } from '../../course/track/task.ts'
import { renderPrerequisite } from '../../ui/text/study/prerequisite-text.ts'
import { renderDependencies, renderTaskOrder } from '../../ui/text/study/task-order-text.ts'
import type { Invocation } from '../command.ts'
import { filterByTask, printEntries, resolveStudyScope } from '../study.ts'

export async function run(call: Invocation): Promise<number> {
  const { options, context } = call
  const { style, print } = context
  const study = resolveStudyScope(call)
  const { root, track, task } = study
  const prerequisites = filterByTask(loadPrerequisites(root, track), study)
  if (options.json) {
    const tasks = (task === undefined ? allTasks(track) : [task]).map((one) => jsonTask(one, track))
    print(JSON.stringify({ prerequisites, tasks }, null, 2))
    return 0
  }
  await printEntries(prerequisites, renderPrerequisite, call)
  const tasks = allTasks(track)
  print(
    '',
    '',
    ...(task === undefined ? renderTaskOrder(tasks, style) : renderDependencies(task, tasks, style)),
  )
  return 0
}

/** `buildsOn` is what it names itself, `ground` that and all below. */
function jsonTask(task: Task, track: Track) {
  const { number, slug, title, builds } = task
  const ground = findDependencies(task, allTasks(track))
  return { task: number, slug, title, optional: isOptional(task), buildsOn: builds, ground }
}
