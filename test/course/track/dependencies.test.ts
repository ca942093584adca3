import { describe, expect, it } from 'vitest'
import { findDependencies, withDependents } from '../../../lib/course/track/dependencies.ts'
import { allTasks, loadTrack } from '../../../lib/course/track/load.ts'
import { resolveTask } from '../../../lib/course/track/resolve-task.ts'
import type { Task } from '../../../lib/course/track/task.ts'

const tasks = allTasks(loadTrack())
const getTask = (number: string) => resolveTask(number, { cwd: '/' })

describe('findDependencies', () => {
  it('lists each transitive dependency once, in track order', () => {
    const createTask = (number: string, ...builds: string[]): Task => ({ ...getTask('1.1'), number, builds })
    const diamond = [
      createTask('1.1'),
      createTask('1.2', '1.1'),
      createTask('1.3', '1.1'),
      createTask('2.1', '1.3', '1.2'),
    ]
    expect(findDependencies(diamond[3] as Task, diamond)).toEqual(['1.1', '1.2', '1.3'])
    expect(findDependencies(diamond[1] as Task, diamond)).toEqual(['1.1'])
    expect(findDependencies(diamond[0] as Task, diamond)).toEqual([])
  })

  it('is transitively closed for every task', () => {
    for (const task of tasks) {
      const dependencies = findDependencies(task, tasks)
      expect(dependencies).toEqual(expect.arrayContaining(task.builds))
      for (const number of dependencies)
        expect(dependencies).toEqual(expect.arrayContaining(findDependencies(getTask(number), tasks)))
    }
  })
})

describe('withDependents', () => {
  it('finds no dependents of the warm-up', () => {
    expect(withDependents(['0.1'], tasks)).toEqual(['0.1'])
  })

  it('includes the given tasks and their transitive dependents', () => {
    expect(withDependents(['4.3'], tasks)).toEqual(['4.3', '4.4', '4.5', '5.6'])
    expect(withDependents(['3.1', '4.3'], tasks)).toEqual(['3.1', '3.2', '3.3', '4.3', '4.4', '4.5', '5.6'])
  })
})
