import { join } from 'node:path'
import { readCourseFile } from '../installation/build-guard.ts'
import { ContentError } from './content-error.ts'
import { parseLimits } from './limits.ts'
import type { Task } from './task.ts'

/** The file with a task's level, prerequisites and limits. It's JSON, so that listing the tasks loads no grader. */
export const settingsFile = (folder: string) => join(folder, 'grader', 'task.json')

/** Reads and validates a task's settings. Throws a ContentError that names the file. */
export function readTaskSettings(folder: string): Pick<Task, 'level' | 'builds' | 'startsFrom' | 'limits'> {
  const file = settingsFile(folder)
  const { level, builds = [], startsFrom, limits = [], ...others } = readFields(file)
  const [unknown] = Object.keys(others)
  if (unknown !== undefined)
    throw new ContentError(file, `unknown field "${unknown}". Use: level, builds, startsFrom, limits.`)
  if (level !== 'beginner' && level !== 'intermediate' && level !== 'advanced')
    throw new ContentError(file, '"level" must be beginner, intermediate or advanced.')
  if (!isStringArray(builds) || !isStringArray(limits))
    throw new ContentError(file, '"builds" and "limits" must be arrays of strings.')
  const start = builds.find((number) => number === startsFrom)
  if (start !== startsFrom) throw new ContentError(file, '"startsFrom" must be one of the tasks in "builds".')
  return { level, builds, startsFrom: start, limits: parseLimits(limits, file) }
}

function readFields(file: string): Record<string, unknown> {
  const text = readCourseFile(file)
  try {
    return JSON.parse(text) ?? {}
  } catch (error) {
    throw new ContentError(file, String(error))
  }
}

function isStringArray(value: unknown): value is string[] {
  return Array.isArray(value) && value.every((item) => typeof item === 'string')
}
