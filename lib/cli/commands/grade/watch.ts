import { once } from 'node:events'
import { UserError } from '../../../common/user-error.ts'
import { resolveLinks } from '../../../course/workspace/paths.ts'
import {
  getWorkspaceSubmission,
  resolveSubmission,
  type TaskSubmission,
} from '../../../course/workspace/submission.ts'
import { startWatching, watchChanges, watchTask } from '../../../course/workspace/watch.ts'
import type { GradeFunction } from '../../../grading/grade/grade.ts'
import { renderVerdict } from '../../../render/print/report-text.ts'
import { renderRerunResult } from '../../../render/print/result-lines.ts'
import type { GradeEvent } from '../../../report/grade-event.ts'
import { bundleProgram, hashBundle } from '../../../runtime/kinds/bundle.ts'
import type { Sandbox } from '../../../runtime/sandbox/sandbox.ts'
import type { Plan } from '../../../simulator/trace/plan.ts'
import { gradeSubmission, isPassed } from '../../../submission/grade-submission.ts'
import type { GradingTrigger } from '../../../submission/record-grading.ts'
import { announceOtherEdits, announceProgram, announceUngraded } from '../../printing/announce-program.ts'
import { showProgress } from '../../printing/grading-progress.ts'
import { printReport } from '../../printing/print-report.ts'
import type { CliContext } from '../../process/context.ts'
import { getExitCode } from '../../process/exit-code.ts'
import type { GradeInvocation } from './command.ts'
import { reportOnInterrupt } from './interruption.ts'
import { startNameCheck } from './name-check.ts'
import { announceEnding, createPassKeeper, noteUnrecordedPass, recordResult } from './record.ts'

/** The rows that `watch` prints below a report: a blank one, up to two for the verdict, and the keys. */
const watchFooterRows = 4

/**
 * Regrades on every save until the user quits or stdout closes. A UserError doesn't stop it, since the next save may
 * fix it. A save cancels the grading in progress.
 */
export async function watchAndGrade(
  sandbox: Sandbox,
  first: TaskSubmission,
  seed: number,
  invocation: GradeInvocation,
  grade: GradeFunction | undefined,
): Promise<number> {
  const { context } = invocation
  const { task } = first
  // Without --file, it follows the task's current program.
  const followedWorkspace = invocation.options.file === undefined ? first.workspace : undefined
  let submission = first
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
    const previous = submission.file
    if (followedWorkspace) submission = getWorkspaceSubmission(task, followedWorkspace)
    else resolveSubmission(task, submission.file, context)
    if (submission.file !== previous) failingPlan = undefined
    if (context.interactive || submission.file !== previous) announceProgram(submission, context)
    if (followedWorkspace && trigger === 'request') announceOtherEdits(submission, 'watch', context)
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

  function noteOtherSave(file: string): void {
    const isGraded = !followedWorkspace && resolveLinks(file) === resolveLinks(first.file)
    if (!isGraded) announceUngraded(task, file, "changed, but wasn't graded", 'watch', context)
  }
  function watch(onChange: () => void): () => void {
    if (followedWorkspace) return watchTask(followedWorkspace, task, onChange, noteOtherSave)
    const stopOthers = first.workspace && watchTask(first.workspace, task, () => {}, noteOtherSave)
    const stopFile = startWatching(first.file, onChange)
    return () => {
      stopOthers?.()
      stopFile()
    }
  }
  const hasQuit = once(quit, 'abort')
  if (!context.interactive)
    context.notify(`Watching ${submission.file}. Save to regrade, or press Ctrl-C to quit.`)
  for await (const saved of watchChanges(watch, quit)) {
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
    // A paste comes in one read, and may contain a q.
    else if (/^q+$/.test(String(keys))) controller.abort()
  })
  onExit(() => process.stdin.setRawMode(false).pause())
  return controller.signal
}
