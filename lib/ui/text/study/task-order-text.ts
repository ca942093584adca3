import { findDependencies } from '../../../course/track/dependencies.ts'
import { isOptional, type Task } from '../../../course/track/task.ts'
import type { RenderOptions } from '../render-options.ts'
import { padEnd, wrap, wrapIndented } from '../text.ts'

/** Every task on a line of its own, with those that it builds on. */
export function renderTaskOrder(tasks: readonly Task[], pen: RenderOptions): string[] {
  const { width, paint } = pen
  const widest = Math.max(...tasks.map(({ slug }) => slug.length))
  return [
    ...wrap(paint('title', howTheyBuild), width),
    '',
    ...wrap(whatItMeans, width),
    '',
    ...tasks.flatMap((task) =>
      wrapIndented(
        `  ${paint('strong', task.number)} ${padEnd(task.slug, widest)}  `,
        foundation(task, tasks),
        width,
      ),
    ),
  ]
}

/** The tasks that come before one, in order, by name. */
export function renderDependencies(
  task: Task,
  tasks: readonly Task[],
  { width, paint }: RenderOptions,
): string[] {
  const ground = findDependencies(task, tasks)
  if (ground.length === 0) return wrap(buildsOnNothing(task), width)
  return [
    ...wrap(paint('title', whatItBuildsOn(task)), width),
    '',
    ...tasks
      .filter(({ number }) => ground.includes(number))
      .flatMap(({ number, title }) => wrapIndented(`  ${paint('strong', number)} `, title, width)),
  ]
}

/** "1.4, 2.3; and so 1.1, 1.3, 2.1" */
function foundation(task: Task, tasks: readonly Task[]): string {
  if (task.builds.length === 0) return isOptional(task) ? optional : nothing
  const deeper = findDependencies(task, tasks).filter((number) => !task.builds.includes(number))
  return task.builds.join(', ') + (deeper.length === 0 ? '' : `; and so ${deeper.join(', ')}`)
}

const howTheyBuild = 'How the tasks build on each other'
const whatItMeans =
  'Beside each task stand those that it takes further. No task is locked: this is what its text takes for known.'
const optional = 'optional; no task needs it'
const nothing = 'nothing: begin here'
const whatItBuildsOn = ({ number, title }: Task) => `What ${number} ${title} builds on`
const buildsOnNothing = ({ number, title }: Task) => `${number} ${title} builds on no other task.`
