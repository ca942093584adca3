import { resolve } from 'node:path'
import { UserError } from '../../common/user-error.ts'
import { findPart, findTask, findTaskByName } from '../../course/track/find.ts'
import { loadTrack } from '../../course/track/load.ts'
import { findCurrentTask, findUnfinishedTask } from '../../course/workspace/current-task.ts'
import { locateWorkspace } from '../../course/workspace/find.ts'
import { isFolder } from '../../course/workspace/paths.ts'
import { getTaskProgress, readProgress } from '../../course/workspace/progress.ts'
import type { CliContext } from '../process/context.ts'
import type { CliCommand, Invocation } from './definition.ts'

/** Another program may be for any task, a CI job must grade the same task every time, and a spoiler can't be undone. */
const optionsThatNeedTask = ['file', 'bin', 'reporter', 'spoil']

/**
 * Returns a command's arguments, with a task in place of a missing one or of a part's number, and tells the user which
 * task it chose. A command that takes several tasks keeps the part's number.
 */
export function supplyTask(command: CliCommand, { args, options, context }: Invocation<object>): string[] {
  const [name, ...rest] = args
  const takesSeveral = command.arguments === '[task...]' && !('watch' in options || 'bin' in options)
  if (name !== undefined) return takesSeveral ? args : [chooseFromPart(name, context) ?? name, ...rest]
  if (command.defaultTask === undefined || (takesSeveral && 'all' in options)) return []
  if (command.optionsInPlaceOfTask?.some((key) => key in options)) return []

  const workspace = locateWorkspace(context.cwd)
  const findDefault = command.defaultTask === 'unfinished' ? findUnfinishedTask : findCurrentTask
  const { number, title } = findDefault(loadTrack(), workspace)
  const option = optionsThatNeedTask.find((key) => key in options)
  if (option !== undefined)
    throw new UserError('no-task', `--${option} needs a task. Put one before it, such as ${number}.`)
  context.notify(`${workspace ? 'Current' : 'First'} task: ${number} ${title}`)
  return [number]
}

/** Returns the part's first task that hasn't passed, or else its last. Returns undefined if `name` isn't a part. */
function chooseFromPart(name: string, { cwd, notify }: CliContext): string | undefined {
  if (!/^\d+$/.test(name) && !isFolder(resolve(cwd, name))) return undefined
  const tasks = findPart(loadTrack(), name, cwd)
  const workspace = locateWorkspace(cwd)
  const progress = workspace && readProgress(workspace)
  const next = tasks.find((task) => getTaskProgress(progress, task).status !== 'passed')
  const task = next ?? tasks.at(-1)
  if (task)
    notify(`${next ? 'Next' : 'Last'} task in part ${task.subtrack.number}: ${task.number} ${task.title}`)
  return task?.number
}

/** Whether `word` is where to find the task's program, as in `grade 1.1 .`, rather than a second task or a part. */
export function isProgramFolder(taskName: string, word: string, cwd: string): boolean {
  if (!isFolder(resolve(cwd, word))) return false
  const track = loadTrack()
  const task = findTaskByName(track, taskName)
  if (task === undefined || findTask(track, word, cwd)) return false
  const part = findPart(track, word, cwd)
  return part.length === 0 || part.includes(task) || resolve(cwd, word) === cwd
}
