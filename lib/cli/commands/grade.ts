import { loadTrack, type Track } from '../../course/track/load.ts'
import { findPackageRoot } from '../../course/track/root.ts'
import type { Task } from '../../course/track/task.ts'
import type { GradeResult } from '../../grading/grade/grade.ts'
import type { GradeEvent } from '../../grading/grade/grade-event.ts'
import { mapInOrder } from '../../grading/grade/map-in-order.ts'
import type { Report } from '../../grading/grade/report.ts'
import type { ProgramRunner } from '../../runtime/sandbox/sandbox.ts'
import { UserError } from '../../simulator/protocol/user-error.ts'
import type { Plan } from '../../simulator/trace/plan.ts'
import { renderRerunResult } from '../../ui/text/report/rerun-text.ts'
import type { Invocation } from '../command.ts'
import type { CliContext } from '../context.ts'
import { type ExtraMeasurements, measureExtras, renderExtras } from '../extra-measurements.ts'
import { defaultSeed, gradeSubmission, isPassed, recordGrading } from '../grading.ts'
import { showProgress } from '../grading-progress.ts'
import { openSandbox } from '../open-sandbox.ts'
import { printReport } from '../print-report.ts'
import { createReporter } from '../reporter.ts'
import { requireTask } from '../resolve-task.ts'
import { resolveSubmission, type TaskSubmission } from '../submission.ts'
import { watchChanges } from '../watch.ts'

export async function run(call: Invocation): Promise<number> {
  const { options, context } = call
  const { seed = defaultSeed } = options
  if (options.bin !== undefined)
    return (await import('../grade-executable.ts')).gradeExecutable(call, options.bin)
  const submissions = submissionsOf(call)
  const sandbox = openSandbox(context)
  if (options.watch) return watchAndGrade(sandbox, submissions, options.file, seed, context)
  const results = createReporter(call)
  const reports: Report[] = []
  const unrecorded: unknown[] = []
  const progress = showProgress(context, { silent: results !== undefined })
  const gradings = mapInOrder(submissions, tasksAhead, async (submission) => {
    const [own, behind] = [sandbox.reserve(), sandbox.reserve()]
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
    const { report, featuredRun } = graded
    if (results === undefined) {
      if (reports.length > 0) context.print('', context.style.symbols.rule.repeat(context.style.width), '')
      await printReport(report, featuredRun, options.file, context)
      context.print(...(await renderExtras(extras, context)))
    }
    reports.push(report)
    await results?.add(graded, extras)
  }
  await results?.print()
  // Only now, so that a full disk does not cost the learner the verdict.
  if (unrecorded.length > 0) throw unrecorded[0]
  return reports.every(isPassed) ? 0 : 1
}

function submissionsOf({ args, options, context }: Invocation): TaskSubmission[] {
  const tasks = tasksOf(loadTrack(findPackageRoot()), args, options.all === true, context)
  if (tasks.length !== 1 && options.file !== undefined) throw new UserError('one-task', oneTaskPerFile)
  if (tasks.length !== 1 && options.watch) throw new UserError('one-task', oneTaskToWatch)
  return tasks.map((task) => resolveSubmission(task, options.file, context))
}

function tasksOf(track: Track, names: string[], all: boolean, { cwd }: CliContext): Task[] {
  if (all && names.length > 0) throw new UserError('tasks-and-all', tasksAndAll)
  if (all) return track.tasks
  if (names.length === 0) throw new UserError('no-task', noTask)
  return [...new Set(names.map((name) => requireTask(track, name, cwd)))]
}

async function gradeWhole(
  sandbox: ProgramRunner,
  submission: TaskSubmission,
  seed: number,
  context: CliContext,
  onEvent: (event: GradeEvent) => void,
  again?: Plan,
): Promise<GradeResult> {
  const graded = await gradeSubmission(sandbox, submission, context, {
    seed,
    onEvent,
    ...(again && { rerunPlan: again }),
  })
  // Runs that were cut short by whatever interrupted us prove nothing.
  context.signal.throwIfAborted()
  return graded
}

/** Returns why it could not be recorded, if it could not. */
function tryToRecord(
  submission: TaskSubmission,
  graded: GradeResult,
  seed: number,
  context: CliContext,
): unknown {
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
  sandbox: ProgramRunner,
  submissions: TaskSubmission[],
  named: string | undefined,
  seed: number,
  context: CliContext,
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
    if (event.kind === 'again') context.print(...renderRerunResult(event, context.style))
  }
  for await (const _ of watchChanges(submission.file)) {
    context.notify(first ? watching(submission.file) : savedAgain)
    first = false
    try {
      resolveSubmission(submission.task, submission.file, context)
      const graded = await gradeWhole(sandbox, submission, seed, context, hear, failing)
      const problem = tryToRecord(submission, graded, seed, context)
      const { report, featuredRun } = graded
      await printReport(report, featuredRun, named, context)
      passed = isPassed(report)
      failing = passed ? undefined : (featuredRun?.plan ?? failing)
      if (problem !== undefined) throw problem
    } catch (error) {
      if (!(error instanceof UserError)) throw error
      context.notify(error.message)
    }
    if (context.isStdoutClosed()) break
  }
  return passed ? 0 : 1
}

const noTask = 'Say which task to grade, such as `npx workbench grade 1.1`, or grade all of them with --all.'
const tasksAndAll = 'Name tasks or say --all, not both.'
const oneTaskPerFile = 'A --file is graded as the program of one task, so name exactly one.'
const oneTaskToWatch = 'With --watch one task is graded again and again, so name exactly one.'
const watching = (file: string) => `Watching ${file}: saving it grades it again, Ctrl-C ends this.`
const savedAgain = '\nSaved: grading again.'
