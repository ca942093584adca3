import { once } from 'node:events'
import { setFlagsFromString } from 'node:v8'
import { pMapIterable } from 'p-map'
import { UserError } from '../../../common/user-error.ts'
import { defaultSeed } from '../../../course/track/default-seed.ts'
import { findPart } from '../../../course/track/find.ts'
import { loadTrack, type Track } from '../../../course/track/load.ts'
import { requireTasks } from '../../../course/track/resolve-task.ts'
import { solutionFile } from '../../../course/track/solutions.ts'
import type { Task } from '../../../course/track/task.ts'
import { resolveSubmission, type TaskSubmission } from '../../../course/workspace/submission.ts'
import { watchChanges } from '../../../course/workspace/watch.ts'
import type { GradeFunction } from '../../../grading/grade/grade.ts'
import type { GradeResult } from '../../../grading/grade/result.ts'
import { listPassedPrograms } from '../../../grading/lesson/programs.ts'
import type { GradeEvent } from '../../../report/grade-event.ts'
import type { Report } from '../../../report/report.ts'
import { bundleProgram, hashBundle } from '../../../runtime/build/bundle.ts'
import { jitFlags } from '../../../runtime/sandbox/jit-flags.ts'
import type { ProgramRunner, Sandbox } from '../../../runtime/sandbox/sandbox.ts'
import type { Plan } from '../../../simulator/trace/plan.ts'
import { gradeSubmission, isPassed } from '../../../submission/grade-submission.ts'
import { findProgressWorkspace } from '../../../submission/other-languages.ts'
import { type GradingTrigger, tryToRecord } from '../../../submission/record-grading.ts'
import { showProgress } from '../../printing/grading-progress.ts'
import { printReport } from '../../printing/print-report.ts'
import type { CliContext } from '../../process/context.ts'
import { getExitCode } from '../../process/exit-code.ts'
import { openSandbox } from '../../programs/open-sandbox.ts'
import type { GradeInvocation } from './command.ts'
import { reportOnInterrupt } from './interruption.ts'
import { startNameCheck } from './name-check.ts'
import { createReporter } from './reporter.ts'
import { noteUnrecordedPass } from './unrecorded-pass.ts'

type GradedTask = GradeResult & {
  submission: TaskSubmission
  nameCheck: ReturnType<typeof startNameCheck> | undefined
  completesTrack: boolean
}

/** One of the output formats. It gets each task in order, and then all of the reports. */
type Printer = { add(graded: GradedTask): Promise<void>; finish(reports: Report[]): Promise<void> }

/** An extra that adds options to this command may pass its own wrapper of `grade`. */
export async function run(invocation: GradeInvocation, grade?: GradeFunction): Promise<number> {
  const { options, context } = invocation
  const { seed = defaultSeed } = options
  const submissions = selectSubmissions(invocation)
  const sandbox = openSandbox(context)
  if (options.watch && submissions[0]) return watchAndGrade(sandbox, submissions[0], seed, invocation, grade)
  // By default, V8 lets the heap grow to four times its live size before it collects the traces that we're done with.
  setFlagsFromString([...jitFlags, '--heap-growing-percent=50'].join(' '))
  const reporter = createReporter(invocation)
  const namesPart =
    submissions.length > 1 && invocation.args.some((name) => findPart(loadTrack(), name).length > 0)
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

function selectSubmissions({ args, options, context }: GradeInvocation): TaskSubmission[] {
  const tasks = selectTasks(loadTrack(), args, options.all === true, context)
  if (tasks.length !== 1 && options.file !== undefined)
    throw new UserError('one-task', '--file requires exactly one task.')
  if (tasks.length !== 1 && options.watch)
    throw new UserError('one-task', '--watch requires exactly one task.')
  return tasks.map((task) =>
    resolveSubmission(task, options.reference ? solutionFile(task) : options.file, context),
  )
}

function selectTasks(track: Track, names: string[], all: boolean, { cwd }: CliContext): Task[] {
  if (all && names.length > 0) throw new UserError('tasks-and-all', 'Specify tasks or --all, not both.')
  if (all) return track.tasks
  return [...new Set(names.flatMap((name) => requireTasks(track, name, cwd)))]
}

/** Asks the journal whether the track is complete, because tasks that are graded together don't see each other's passes. */
function recordResult(
  submission: TaskSubmission,
  result: GradeResult,
  seed: number,
  context: CliContext,
  trigger: GradingTrigger,
) {
  const isComplete = () => {
    const passed = listPassedPrograms(findProgressWorkspace(submission, context.cwd))
    return loadTrack().tasks.every(({ number }) => passed.has(number))
  }
  const wasComplete = isComplete()
  const recordError = tryToRecord(submission, result, seed, context, trigger)
  return { recordError, completesTrack: !wasComplete && isComplete() }
}

async function announceEnding(submission: TaskSubmission, sandbox: ProgramRunner, context: CliContext) {
  const workspace = findProgressWorkspace(submission, context.cwd)
  if (workspace === undefined) return
  context.print('', context.style.paint('strong', 'That completes the track.'))
  await (await import('../../printing/print-ending.ts')).printEnding(workspace, context, sandbox)
}

function createPassKeeper(
  submission: TaskSubmission,
  seed: number,
  context: CliContext,
  trigger: GradingTrigger,
  signal = context.signal,
) {
  return {
    signal,
    save(result: GradeResult) {
      const note = tryToRecord(submission, result, seed, context, trigger)
        ? ", and the pass couldn't be recorded"
        : ''
      context.notify(`${submission.task.number} passed. The debrief was skipped${note}.`)
      noteUnrecordedPass(submission, result.report, context)
    },
  }
}

/** Starting the next tasks early keeps all cores busy during a task's slowest run. */
const concurrentTasks = 3
/** The rows that `watch` prints below a report: a blank one, up to two for the verdict, and the keys. */
const watchFooterRows = 4

/**
 * Regrades on every save until the user quits or stdout closes. A UserError doesn't stop it, since the next save may
 * fix it. A save cancels the grading in progress.
 */
async function watchAndGrade(
  sandbox: Sandbox,
  submission: TaskSubmission,
  seed: number,
  invocation: GradeInvocation,
  grade: GradeFunction | undefined,
): Promise<number> {
  const { context } = invocation
  const { renderVerdict } = await import('../../../render/print/report-text.ts')
  const { renderRerunResult } = await import('../../../render/print/result-lines.ts')
  const progress = await showProgress(context)
  const unreported = reportOnInterrupt(invocation)
  const quit = listenForQuit(context)
  let exitCode = 1
  let trigger: GradingTrigger = 'request'
  /** The most recent failing run, which is rerun first after a save. */
  let failingPlan: Plan | undefined
  let nameCheck: ReturnType<typeof startNameCheck> | undefined
  const onEvent = (event: GradeEvent) => {
    if (quit.aborted) return
    unreported.record(submission.task.number, event)
    progress(event)
    if (event.kind === 'rerun') context.print(...renderRerunResult(event, context.style))
  }

  async function gradeOnce(saved: AbortSignal): Promise<void> {
    nameCheck?.stop()
    resolveSubmission(submission.task, submission.file, context)
    nameCheck = startNameCheck(submission, context)
    const result = await gradeSubmission(sandbox.reserve(saved), submission, context, {
      seed,
      onEvent: (event) => {
        if (!saved.aborted) onEvent(event)
      },
      grade,
      keepPass: createPassKeeper(submission, seed, context, trigger, AbortSignal.any([context.signal, quit])),
      ...(failingPlan && { rerunPlan: failingPlan }),
    }).finally(() => unreported.forget(submission.task.number))
    context.signal.throwIfAborted()
    quit.throwIfAborted()
    saved.throwIfAborted()
    // The program changed during the grading, perhaps in a `git stash`. That change starts the next one.
    const current = hashBundle(await bundleProgram(submission.file))
    if (current !== result.report.programHash) return
    const { recordError, completesTrack } = recordResult(submission, result, seed, context, trigger)
    const { report, featuredRun } = result
    const height = context.height - watchFooterRows
    await printReport(nameCheck.amend(report), featuredRun, invocation.options, { ...context, height })
    if (completesTrack) await announceEnding(submission, sandbox, context)
    // A long report scrolls its first line off the screen.
    if (context.interactive) context.print('', ...renderVerdict(report, context.style))
    noteUnrecordedPass(submission, report, context)
    void nameCheck.printLate(report)
    exitCode = getExitCode([report])
    failingPlan =
      isPassed(report) || report.verdict === 'inconclusive' ? undefined : (featuredRun?.plan ?? failingPlan)
    if (recordError !== undefined) throw recordError
  }

  const hasQuit = once(quit, 'abort')
  if (!context.interactive)
    context.notify(`Watching ${submission.file}. Save to regrade, or press Ctrl-C to quit.`)
  for await (const saved of watchChanges(submission.file, quit)) {
    if (context.interactive) console.clear()
    try {
      await Promise.race([gradeOnce(saved), hasQuit])
    } catch (error) {
      progress({ kind: 'canceled' })
      if (error instanceof UserError) context.notify(error.message)
      else if (!saved.aborted) throw error
    }
    if (quit.aborted || context.isStdoutClosed()) break
    trigger = 'save'
    context.notify(context.interactive ? 'Watching. Save to regrade, or press q to quit.' : '')
  }
  return exitCode
}

/** Aborts when the user presses q. Without a terminal, it never aborts. */
function listenForQuit({ interactive, onExit }: CliContext): AbortSignal {
  const controller = new AbortController()
  if (!interactive) return controller.signal
  process.stdin.setRawMode(true).on('data', (keys) => {
    // Raw mode turns Ctrl-C into an ordinary key.
    if (keys.includes('\x03')) process.emit('SIGINT', 'SIGINT')
    else if (keys.includes('q')) controller.abort()
  })
  onExit(() => process.stdin.setRawMode(false).pause())
  return controller.signal
}
