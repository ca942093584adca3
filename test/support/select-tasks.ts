import { allTasks, loadTrack } from '../../lib/course/track/load.ts'
import type { Task } from '../../lib/course/track/task.ts'

/** The tasks that a script's arguments name, or all of them if there are no arguments. */
export function selectTasks(numbers: string[]): Task[] {
  const tasks = allTasks(loadTrack())
  const unknown = numbers.find((number) => !tasks.some((task) => task.number === number))
  if (unknown !== undefined) throw new Error(`There is no task ${unknown}.`)
  return tasks.filter(({ number }) => numbers.length === 0 || numbers.includes(number))
}
