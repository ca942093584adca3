import { findDependencies } from '../../course/track/dependencies.ts'
import { isOptional, type Task } from '../../course/track/task.ts'
import type { RenderOptions } from '../format/render-options.ts'
import { padEnd, wrap, wrapIndented } from '../format/text.ts'

/** One line per task, with its dependencies. */
export function renderTaskOrder(tasks: readonly Task[], style: RenderOptions): string[] {
  const { width, paint } = style
  const slugWidth = Math.max(...tasks.map(({ slug }) => slug.length))
  return [
    ...wrap(paint('title', 'How the tasks build on each other'), width),
    '',
    ...wrap('Each task assumes that you know the tasks listed next to it. No task is locked.', width),
    '',
    ...tasks.flatMap((task) =>
      wrapIndented(
        `  ${paint('strong', task.number)} ${padEnd(task.slug, slugWidth)}  `,
        formatDependencies(task, tasks),
        width,
      ),
    ),
  ]
}

/** Lists a task's direct and transitive dependencies in track order. */
export function renderDependencies(
  task: Task,
  tasks: readonly Task[],
  { width, paint }: RenderOptions,
): string[] {
  const dependencies = findDependencies(task, tasks)
  if (dependencies.length === 0) return wrap(`${task.number} ${task.title} builds on no other task.`, width)
  return [
    ...wrap(paint('title', `What ${task.number} ${task.title} builds on`), width),
    '',
    ...tasks
      .filter(({ number }) => dependencies.includes(number))
      .flatMap(({ number, title }) => wrapIndented(`  ${paint('strong', number)} `, title, width)),
  ]
}

/** "1.4, 2.3; indirectly 1.1, 1.3, 2.1" */
function formatDependencies(task: Task, tasks: readonly Task[]): string {
  if (task.builds.length === 0) return isOptional(task) ? 'optional; no task needs it' : 'none: start here'
  const transitive = findDependencies(task, tasks).filter((number) => !task.builds.includes(number))
  return task.builds.join(', ') + (transitive.length === 0 ? '' : `; indirectly ${transitive.join(', ')}`)
}
