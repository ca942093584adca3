import type { Task } from './task.ts'

/** Returns the numbers of a task's transitive dependencies, in track order. */
export function findDependencies(task: Task, tasks: readonly Task[]): string[] {
  const dependencies = new Set(task.builds)
  // Set iteration also visits elements added during the loop.
  for (const number of dependencies) {
    for (const indirect of tasks.find((other) => other.number === number)?.builds ?? [])
      dependencies.add(indirect)
  }
  return tasks.map(({ number }) => number).filter((number) => dependencies.has(number))
}

/** Returns the given task numbers plus their transitive dependents, in track order. */
export function withDependents(numbers: readonly string[], tasks: readonly Task[]): string[] {
  return tasks
    .filter((task) =>
      [task.number, ...findDependencies(task, tasks)].some((number) => numbers.includes(number)),
    )
    .map(({ number }) => number)
}
