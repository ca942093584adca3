import { type Explorable, explorable } from '../grade/explore.ts'
import { type ExploredProgram, exploreProgram } from '../grade/explore-program.ts'
import { mostNodes, type Searching, type Wanted } from '../grade/explore-sizes.ts'
import { loadGrader } from '../grade/load-grader.ts'
import { UserError } from '../protocol/user-error.ts'
import { bundleProgram } from '../sandbox/bundle.ts'
import type { Sandbox } from '../sandbox/sandbox.ts'
import { loadTrack } from '../track/load.ts'
import { packageRoot } from '../track/root.ts'
import type { Task } from '../track/task.ts'
import type { Context } from './context.ts'
import { keepRuns } from './kept-runs.ts'
import type { Submission } from './submission.ts'

const usualSeconds = 10

/**
 * Searches a submission's schedules and keeps the run that breaks it; the learner's record stays as it is. Throws a
 * UserError for a task or size that can't be searched, and the signal's reason when that aborts.
 */
export async function exploreSubmission(
  sandbox: Sandbox,
  submission: Submission,
  context: Context,
  wanted: Wanted & { seconds?: number },
  onProgress: (searching: Searching) => void,
): Promise<ExploredProgram> {
  const { task, file } = submission
  const { nodes = 2, values = 1, seconds = usualSeconds } = wanted
  const grader = await explorableGrader(task)
  const most = grader.schedules.requests.length
  if (nodes < 2 || nodes > mostNodes) throw new UserError('nodes', fewNodes)
  if (values > most) throw new UserError('values', `--values must be from 1 to ${most} in this task.`)
  const bundled = await bundleProgram(file)
  context.signal.throwIfAborted()
  const end = new AbortController()
  context.signal.addEventListener('abort', () => end.abort(), { once: true })
  const timeout = setTimeout(() => end.abort(), seconds * 1000)
  const job = { task, grader, file, bundled, seed: 1, sandbox, now: context.now, signal: end.signal }
  const found = await exploreProgram(job, wanted, onProgress).finally(() => clearTimeout(timeout))
  context.signal.throwIfAborted()
  if (found.graded !== undefined) keepRuns(submission, found.graded, context)
  return found
}

/** Throws a UserError that names the tasks that can be searched, if this one can't. */
export async function explorableGrader(task: Task): Promise<Explorable> {
  const grader = await loadGrader(packageRoot(), task)
  if (explorable(grader)) return grader
  throw new UserError('no-schedules', notSearched(task.number, await searchedTasks()))
}

async function searchedTasks(): Promise<string[]> {
  const root = packageRoot()
  const { tasks } = loadTrack(root)
  const graders = await Promise.all(tasks.map((task) => loadGrader(root, task)))
  return tasks.filter((_, place) => graders[place]?.schedules !== undefined).map(({ number }) => number)
}

const notSearched = (task: string, others: string[]) =>
  `Schedules can be searched in ${others.join(', ')}, but not in ${task}.`
const fewNodes = `--nodes must be from 2 to ${mostNodes}: with more there are too many schedules to try them all.`
