import type { Graded } from '../../grade/grade.ts'
import { mapInOrder } from '../../grade/map-in-order.ts'
import type { GradeEvent } from '../../grade/progress.ts'
import type { Report } from '../../grade/report.ts'
import { UserError } from '../../protocol/user-error.ts'
import type { Runner } from '../../sandbox/sandbox.ts'
import type { Plan } from '../../trace/plan.ts'
import { loadTrack, type Track } from '../../track/load.ts'
import { packageRoot } from '../../track/root.ts'
import type { Task } from '../../track/task.ts'
import { againText } from '../../view/report/again-text.ts'
import type { Call } from '../command.ts'
import type { Context } from '../context.ts'
import { type ExtraMeasurements, extrasText, measureExtras } from '../extra-measurements.ts'
import { defaultSeed, gradeSubmission, isPassed, recordGrading } from '../grading.ts'
import { showProgress } from '../grading-progress.ts'
import { openSandbox } from '../open-sandbox.ts'
import { printReport } from '../print-report.ts'
import { requireTask } from '../requested-task.ts'
import { resultsFor } from '../results-for-programs.ts'
import { type Submission, submissionOf } from '../submission.ts'
import { changesOf } from '../watch.ts'

export async function run(call: Call): Promise<number> {
  const { options, context } = call
  const { seed = defaultSeed } = options
  if (options.bin !== undefined) return (await import('../grade-command.ts')).gradeCommand(call, options.bin)
  const submissions = submissionsOf(call)
  const sandbox = openSandbox(context)
  if (options.watch) return watchAndGrade(sandbox, submissions, options.file, seed, context)
  const results = resultsFor(call)
  const reports: Report[] = []
  const unrecorded: unknown[] = []
  const progress = showProgress(context, { silent: results !== undefined })
  const gradings = mapInOrder(submissions, tasksAhead, async (submission) => {
    const [own, behind] = [sandbox.reserved(), sandbox.reserved()]
    let extras: Promise<ExtraMeasurements> | undefined
    const onEvent = (event: GradeEvent) => {
      // Whoever ends in the first run has no place beside others; the rest is measured while the last runs go on.
      if (event.kind === 'run' && event.trace.end.kind === 'finished' && extras === undefined) {
        extras = measureExtras(behind, submission, seed)
        // Nobody waits for them where a later run ends the program.
        extras.catch(() => {})
      }
      // The line of progress is about the task whose report is the next to come.
      if (submission === submissions[reports.length]) progress(event)
    }
    const graded = await gradeWhole(own, submission, seed, context, onEvent)
    const { verdict } = graded.report
    const isWhole = verdict === 'passed' || verdict === 'violated'
    return { submission, graded, extras: isWhole && extras !== undefined ? await extras : {} }
  })
  for await (const { submission, graded, extras } of gradings) {
    const problem = tryToRecord(submission, graded, seed, context)
    if (problem !== undefined) unrecorded.push(problem)
    const { report, exhibit } = graded
    if (results === undefined) {
      if (reports.length > 0) context.print('', context.pen.symbols.rule.repeat(context.pen.width), '')
      await printReport(report, exhibit, options.file, context)
      context.print(...(await extrasText(extras, context)))
    }
    reports.push(report)
    await results?.take(graded, extras)
  }
  await results?.print()
  // Only now, so that a full disk does not cost the learner the verdict.
  if (unrecorded.length > 0) throw unrecorded[0]
  return reports.every(isPassed) ? 0 : 1
}

function submissionsOf({ args, options, context }: Call): Submission[] {
  const tasks = tasksOf(loadTrack(packageRoot()), args, options.all === true, context)
  if (tasks.length !== 1 && options.file !== undefined) throw new UserError('one-task', oneTaskPerFile)
  if (tasks.length !== 1 && options.watch) throw new UserError('one-task', oneTaskToWatch)
  return tasks.map((task) => submissionOf(task, options.file, context))
}

function tasksOf(track: Track, names: string[], all: boolean, { cwd }: Context): Task[] {
  if (all && names.length > 0) throw new UserError('tasks-and-all', tasksAndAll)
  if (all) return track.tasks
  if (names.length === 0) throw new UserError('no-task', noTask)
  return [...new Set(names.map((name) => requireTask(track, name, cwd)))]
}

async function gradeWhole(
  sandbox: Runner,
  submission: Submission,
  seed: number,
  context: Context,
  onEvent: (event: GradeEvent) => void,
  again?: Plan,
): Promise<Graded> {
  const graded = await gradeSubmission(sandbox, submission, context, {
    seed,
    onEvent,
    ...(again && { again }),
  })
  // Runs that were cut short by whatever interrupted us prove nothing.
  context.signal.throwIfAborted()
  return graded
}

/** Returns why it could not be recorded, if it could not. */
function tryToRecord(submission: Submission, graded: Graded, seed: number, context: Context): unknown {
  try {
    recordGrading(submission, graded, seed, context)
    return undefined
  } catch (problem) {
    return problem
  }
}

/** So that no processor waits while a task's last run, or its longest, goes on. */
const tasksAhead = 2

/** Until it is interrupted, or nobody reads any more. A file that cannot be graded now may be mended. */
async function watchAndGrade(
  sandbox: Runner,
  submissions: Submission[],
  named: string | undefined,
  seed: number,
  context: Context,
): Promise<number> {
  const [submission] = submissions
  if (submission === undefined) return 0
  const progress = showProgress(context)
  let passed = false
  let first = true
  /** The run that the learner is looking at, if it fails: saving the file begins with it. */
  let failing: Plan | undefined
  const hear = (event: GradeEvent) => {
    progress(event)
    if (event.kind === 'again') context.print(...againText(event, context.pen))
  }
  for await (const _ of changesOf(submission.file)) {
    context.say(first ? watching(submission.file) : savedAgain)
    first = false
    try {
      submissionOf(submission.task, submission.file, context)
      const graded = await gradeWhole(sandbox, submission, seed, context, hear, failing)
      const problem = tryToRecord(submission, graded, seed, context)
      const { report, exhibit } = graded
      await printReport(report, exhibit, named, context)
      passed = isPassed(report)
      failing = passed ? undefined : (exhibit?.plan ?? failing)
      if (problem !== undefined) throw problem
    } catch (error) {
      if (!(error instanceof UserError)) throw error
      context.say(error.message)
    }
    if (context.abandoned()) break
  }
  return passed ? 0 : 1
}

const noTask = 'Say which task to grade, such as `npx workbench grade 1.1`, or grade all of them with --all.'
const tasksAndAll = 'Name tasks or say --all, not both.'
const oneTaskPerFile = 'A --file is graded as the program of one task, so name exactly one.'
const oneTaskToWatch = 'With --watch one task is graded again and again, so name exactly one.'
const watching = (file: string) => `Watching ${file}: saving it grades it again, Ctrl-C ends this.`
const savedAgain = '\nSaved: grading again.'
