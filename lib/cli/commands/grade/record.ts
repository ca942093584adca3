// How `grade` and `watch` record progress, and tell the learner about it.

import { relative } from 'node:path'
import { ignoreUserError } from '../../../common/user-error.ts'
import { loadTrack } from '../../../course/track/load.ts'
import { chooseProgram } from '../../../course/workspace/current-program.ts'
import type { TaskSubmission } from '../../../course/workspace/submission.ts'
import { taskFilePath } from '../../../course/workspace/workspace.ts'
import { listPassedPrograms } from '../../../grading/lesson/programs.ts'
import type { Report } from '../../../report/report.ts'
import type { ProgramRunner } from '../../../runtime/sandbox/sandbox.ts'
import { findCredit, type GradedProgram } from '../../../submission/credit.ts'
import type { SubmissionResult } from '../../../submission/grade-submission.ts'
import { type GradingTrigger, tryToRecord } from '../../../submission/record-grading.ts'
import type { CliContext } from '../../process/context.ts'

/** Grading a program by name makes it the task's current one. If the journal can't be written, recording the result says so. */
export function makeCurrent({ task, file, workspace }: TaskSubmission, context: CliContext): void {
  if (workspace) ignoreUserError(() => chooseProgram(workspace, task, file, context.date()))
}

/**
 * Records the result, and says whether it completes the track. It asks the journal, because tasks that are graded
 * together don't see each other's passes.
 */
export function recordResult(
  submission: TaskSubmission,
  result: SubmissionResult,
  seed: number,
  context: CliContext,
  trigger: GradingTrigger,
) {
  const isComplete = () => {
    const passed = listPassedPrograms(submission.workspace)
    return loadTrack().tasks.every(({ number }) => passed.has(number))
  }
  const wasComplete = isComplete()
  const recordError = tryToRecord(submission, result, seed, context, trigger)
  return { recordError, completesTrack: !wasComplete && isComplete() }
}

export async function announceEnding(
  { workspace }: TaskSubmission,
  sandbox: ProgramRunner,
  context: CliContext,
) {
  if (workspace === undefined) return
  context.print('', context.style.paint('strong', 'That completes the track.'))
  await (await import('../../programs/print-ending.ts')).printEnding(workspace, context, sandbox)
}

/** Records a pass whose debrief is interrupted. */
export function createPassKeeper(
  submission: TaskSubmission,
  seed: number,
  context: CliContext,
  trigger: GradingTrigger,
  signal = context.signal,
) {
  return {
    signal,
    save(result: SubmissionResult) {
      const note = tryToRecord(submission, result, seed, context, trigger)
        ? ", and the pass couldn't be recorded"
        : ''
      context.notify(`${submission.task.number} passed. The debrief was skipped${note}.`)
      noteUnrecordedPass(submission, result.report, context)
    },
  }
}

/** If a pass doesn't count as progress, says why and how to record one. */
export function noteUnrecordedPass(program: GradedProgram, { verdict }: Report, context: CliContext): void {
  const reason = verdict === 'passed' ? explainUnrecorded(program, context.cwd) : undefined
  if (reason !== undefined) context.notify(`This pass wasn't recorded, because ${reason}`)
}

function explainUnrecorded(program: GradedProgram, cwd: string): string | undefined {
  const credit = findCredit(program, cwd)
  switch (credit.kind) {
    case 'counts':
      return undefined
    case 'shipped':
      return 'the program comes with the workbench.\nTo record a pass, grade your own program in your workspace.'
    case 'no-workspace':
      return 'there is no workspace here.\nTo record it, grade again in a workspace. `npx workbench start` creates one.'
    case 'other-script': {
      const taskFile = relative(cwd, taskFilePath(credit.workspace, program.task))
      return (
        "the program isn't in the task's file.\n" +
        `To record it, copy the program to ${taskFile} and grade without --file.`
      )
    }
  }
}
