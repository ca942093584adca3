import { resolve } from 'node:path'
import { setFlagsFromString } from 'node:v8'
import { pMapIterable } from 'p-map'
import { getLanguage } from '../../../common/language.ts'
import { UserError } from '../../../common/user-error.ts'
import { defaultSeed } from '../../../course/track/default-seed.ts'
import { findPart, isPathOf } from '../../../course/track/find.ts'
import { loadTrack, type Track } from '../../../course/track/load.ts'
import { requireTasks } from '../../../course/track/resolve-task.ts'
import { solutionFile } from '../../../course/track/solutions.ts'
import type { Task } from '../../../course/track/task.ts'
import { locateWorkspace } from '../../../course/workspace/find.ts'
import { resolveSubmission, type TaskSubmission } from '../../../course/workspace/submission.ts'
import { taskFilePath } from '../../../course/workspace/workspace.ts'
import type { GradeFunction } from '../../../grading/grade/grade.ts'
import type { GradeResult } from '../../../grading/grade/result.ts'
import type { GradeEvent } from '../../../report/grade-event.ts'
import type { Report } from '../../../report/report.ts'
import { jitFlags } from '../../../runtime/sandbox/jit-flags.ts'
import type { ProgramRunner } from '../../../runtime/sandbox/sandbox.ts'
import { gradeSubmission } from '../../../submission/grade-submission.ts'
import { announceOtherEdits, announceProgram } from '../../printing/announce-program.ts'
import { showProgress } from '../../printing/grading-progress.ts'
import { printReport } from '../../printing/print-report.ts'
import type { CliContext } from '../../process/context.ts'
import { getExitCode } from '../../process/exit-code.ts'
import { openSandbox } from '../../programs/open-sandbox.ts'
import type { GradeInvocation } from './command.ts'
import { reportOnInterrupt } from './interruption.ts'
import { startNameCheck } from './name-check.ts'
import { announceEnding, createPassKeeper, makeCurrent, noteUnrecordedPass, recordResult } from './record.ts'
import { createReporter } from './reporter.ts'

type GradedTask = GradeResult & {
  submission: TaskSubmission
  nameCheck: ReturnType<typeof startNameCheck> | undefined
  completesTrack: boolean
}

/** One of the output formats. It gets each task in order, and then all of the reports. */
type Printer = { add(graded: GradedTask): Promise<void>; finish(reports: Report[]): Promise<void> }

/** Starting the next tasks early keeps all cores busy during a task's slowest run. */
const concurrentTasks = 3

/** An extra that adds options to this command may pass its own wrapper of `grade`. */
export async function run(invocation: GradeInvocation, grade?: GradeFunction): Promise<number> {
  const { options, context } = invocation
  const { seed = defaultSeed } = options
  const submissions = selectSubmissions(invocation)
  const unnamed = submissions.filter(({ isNamed }) => !isNamed)
  for (const submission of submissions) if (submission.isNamed) makeCurrent(submission, context)
  const sandbox = openSandbox(context)
  if (options.watch && submissions[0]) {
    const { watchAndGrade } = await import('./watch.ts')
    return watchAndGrade(sandbox, submissions[0], seed, invocation, grade)
  }
  if (submissions.length === 1 && unnamed[0]) announceProgram(unnamed[0], context)
  for (const submission of unnamed) announceOtherEdits(submission, 'grade', context)
  // By default, V8 lets the heap grow to four times its live size before it collects the traces that we're done with.
  setFlagsFromString([...jitFlags, '--heap-growing-percent=50'].join(' '))
  const reporter = createReporter(invocation)
  const namesPart =
    submissions.length > 1 &&
    invocation.args.some((name) => findPart(loadTrack(), name, context.cwd).length > 0)
  const isOverview = options.all === true || namesPart
  const isSummary = isOverview && !options.verbose && !options.logs
  const printer: Printer =
    reporter ?? (isSummary ? await createSummaryPrinter(context) : createReportPrinter(invocation, sandbox))
  const reports: Report[] = []
  const recordErrors: unknown[] = []
  const progress = await showProgress(context, { silent: reporter !== undefined })
  const unreported = reportOnInterrupt(invocation)
  const gradeTask = async (submission: TaskSubmission) => {
    const onEvent = (event: GradeEvent) => {
      unreported.record(submission.task.number, event)
      // Show progress only for the task that will be printed next.
      if (submission === submissions[reports.length]) progress(event)
    }
    const nameCheck = isSummary || reporter ? undefined : startNameCheck(submission, context)
    const result = await gradeSubmission(sandbox.reserve(), submission, context, {
      seed,
      onEvent,
      grade,
      skipDebrief: isOverview || options.reporter !== undefined,
      keepPass: createPassKeeper(submission, seed, context, 'request'),
    })
    context.signal.throwIfAborted()
    return { submission, result, nameCheck }
  }
  const results = pMapIterable(submissions, gradeTask, { concurrency: concurrentTasks })
  for await (const { submission, result, nameCheck } of results) {
    const { recordError, completesTrack } = recordResult(submission, result, seed, context, 'request')
    if (recordError !== undefined) recordErrors.push(recordError)
    const { report } = result
    // A reporter prints nothing until the last task is done.
    if (reporter === undefined) unreported.forget(report.task)
    await printer.add({ ...result, submission, nameCheck, completesTrack })
    if (!options.reference) noteUnrecordedPass(submission, report, context)
    reports.push(report)
  }
  await printer.finish(reports)
  // Thrown last, so that the learner sees the verdict even if the disk is full.
  if (recordErrors.length > 0) throw recordErrors[0]
  return getExitCode(reports)
}

/** Prints a line for each task, and the totals. */
async function createSummaryPrinter(context: CliContext): Promise<Printer> {
  // The text renderers take about 50 ms to load, and --json needs none of them.
  const { renderResultLine, renderResultTotals } = await import('../../../render/print/result-lines.ts')
  return {
    add: async ({ submission, report }) =>
      context.print(renderResultLine(submission.task, report, context.style)),
    finish: async (reports) => context.print('', ...renderResultTotals(reports, context.style)),
  }
}

/** Prints each task's full report, and then the typos that the compiler found too late for it. */
function createReportPrinter({ options, context }: GradeInvocation, sandbox: ProgramRunner): Printer {
  const printed: Pick<GradedTask, 'report' | 'nameCheck'>[] = []
  return {
    async add({ submission, report, featuredRun, nameCheck, completesTrack }) {
      if (printed.length > 0) context.print('', context.style.symbols.rule.repeat(context.style.width), '')
      await printReport(nameCheck?.amend(report) ?? report, featuredRun, options, context)
      printed.push({ report, nameCheck })
      if (completesTrack) await announceEnding(submission, sandbox, context)
    },
    async finish() {
      for (const { report, nameCheck } of printed) await nameCheck?.printLate(report)
    },
  }
}

/** `isNamed` is set if the command line names the file, and not only the task. */
type Selection = TaskSubmission & { isNamed: boolean }

function selectSubmissions({ args, options, context }: GradeInvocation): Selection[] {
  const tasks = selectTasks(loadTrack(), args, options.all === true, context)
  if (tasks.length !== 1 && options.file !== undefined)
    throw new UserError('one-task', '--file requires exactly one task.')
  if (tasks.length !== 1 && options.watch)
    throw new UserError('one-task', '--watch requires exactly one task.')
  return tasks.map((task) => {
    const file = options.reference ? solutionFile(task) : (options.file ?? findNamedFile(task, args, context))
    return { ...resolveSubmission(task, file, context), isNamed: file !== undefined }
  })
}

/** A task may be named by the path of its file in one language, which needn't be its current program. */
function findNamedFile(task: Task, args: string[], { cwd }: CliContext): string | undefined {
  const path = args.find((name) => /\.(ts|go)$/i.test(name) && isPathOf(task, resolve(cwd, name)))
  const workspace = locateWorkspace(cwd)
  if (path === undefined || workspace === undefined) return undefined
  return taskFilePath(workspace, task, getLanguage(path))
}

function selectTasks(track: Track, names: string[], all: boolean, { cwd }: CliContext): Task[] {
  if (all && names.length > 0) throw new UserError('tasks-and-all', 'Specify tasks or --all, not both.')
  if (all) return track.tasks
  return [...new Set(names.flatMap((name) => requireTasks(track, name, cwd)))]
}
