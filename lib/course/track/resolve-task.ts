import { existsSync } from 'node:fs'
import { resolve } from 'node:path'
import { UserError } from '../../common/user-error.ts'
import { didYouMean } from './closest-matches.ts'
import { findPart, findTask, suggestTasks } from './find.ts'
import { loadTrack, type Track } from './load.ts'
import type { Task } from './task.ts'

/** Like `requireTask`, for the installed track. */
export function resolveTask(name: string, { cwd }: { cwd: string }): Task {
  return requireTask(loadTrack(), name, cwd)
}

/** Like `requireTask`, but also accepts a part's number or folder, which means all of its tasks. */
export function requireTasks(track: Track, name: string, cwd: string): Task[] {
  const part = findPart(track, name, cwd)
  return part.length > 0 ? part : [requireTask(track, name, cwd)]
}

/** Finds a task by number, slug or path. Throws a UserError with suggestions if none matches. */
export function requireTask(track: Track, name: string, cwd: string): Task {
  const task = findTask(track, name, cwd)
  if (task !== undefined) return task
  if (findPart(track, name, cwd).length > 0)
    throw new UserError(
      'unknown-task',
      `${name} is a part, not a task. \`npx workbench list\` shows its tasks.`,
    )
  if (/^3[a-e]$/i.test(name))
    throw new UserError(
      'unknown-task',
      `Unknown task "${name}". For Fly.io's exercises, use task 1.1 (3a and 3b), 1.5 (3c) or 2.5 (3d and 3e).`,
    )
  if (/\.(test|spec)\.[cm]?[jt]s$/i.test(name))
    throw new UserError('unknown-task', `${name} is a test, not a task. To run it, use \`npx vitest run\`.`)
  const suggestions = suggestTasks(track, name).map(({ number, slug }) => `${number} (${slug})`)
  const problem = `Unknown task "${name}".`
  if (suggestions.length === 0 && /[./\\]/.test(name) && existsSync(resolve(cwd, name)))
    throw new UserError(
      'unknown-task',
      `${problem} To grade a program, name its task first. Then use --bin for an executable, or --file for a .ts, .js or .go file.`,
    )
  throw new UserError(
    'unknown-task',
    `${problem} ${didYouMean(suggestions, '`npx workbench list` shows all tasks.')}`,
  )
}
