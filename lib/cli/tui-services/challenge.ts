import { existsSync, readFileSync } from 'node:fs'
import { ignoreUserError } from '../../common/user-error.ts'
import { findPackageRoot } from '../../course/track/root.ts'
import type { Task } from '../../course/track/task.ts'
import { findProgramFile, nameProgram } from '../../course/workspace/current-program.ts'
import { readAttempts } from '../../course/workspace/journal.ts'
import { getTaskProgress, readProgress } from '../../course/workspace/progress.ts'
import type { Workspace } from '../../course/workspace/workspace.ts'
import { prepareChallenge, requireChallenge } from '../../playground/challenges/prepare.ts'
import { createChallengePlan } from '../../playground/challenges/rules.ts'
import { loadGrader } from '../../rules/grader/load-grader.ts'
import { outlineSource } from '../../runtime/recording/outline-source.ts'
import type { Sandbox } from '../../runtime/sandbox/sandbox.ts'
import { loadLastResult } from '../../submission/load-runs.ts'
import type { ChallengeRequest, PlaygroundSetup } from '../../tui/kit/store/playground-services.ts'

/** Finds a solution, and sets up the playground on the program that it breaks. Throws a UserError if there's no challenge. */
export async function loadChallenge(
  task: Task,
  request: ChallengeRequest,
  workspace: Workspace,
  sandbox: Sandbox,
): Promise<PlaygroundSetup> {
  const grader = await loadGrader(findPackageRoot(), task)
  const spec = requireChallenge(task, grader, request.slug)
  const ownFile = request.isReference ? undefined : (request.ownFile ?? findPassedProgram(task, workspace))
  const prepared = await prepareChallenge(spec, { task, grader, ownFile, sandbox, signal: request.signal })
  const { kind, file } = prepared.program
  // Our solution would spoil a task that the learner has yet to solve.
  const text =
    kind === 'example' || prepared.ownResult?.kind === 'not-found' ? readFileSync(file, 'utf8') : undefined
  const plan = createChallengePlan(grader, spec)
  return {
    task,
    grader,
    plan,
    at: plan.until,
    ownFile: kind === 'own' ? file : undefined,
    referenceFile: file,
    isReference: kind !== 'own',
    isStub: false,
    isPlaying: false,
    hasTraffic: false,
    challenge: {
      ...prepared,
      ownFile,
      listing: text === undefined ? undefined : { text, outline: outlineSource(text) },
      solved: getTaskProgress(readProgress(workspace), task).challenges ?? [],
      isJudging: false,
      isDemo: false,
    },
  }
}

/** A program that doesn't pass would break without any help. */
function findPassedProgram(task: Task, workspace: Workspace): string | undefined {
  const file = findProgramFile(workspace, task)
  const name = nameProgram(workspace, task, file)
  const latest = readAttempts(workspace, task.number).findLast(({ program }) => program === name)
  // A save that fails isn't an attempt, but it does replace the saved result.
  const verdict = ignoreUserError(() => loadLastResult(task, workspace))?.report.verdict
  if (verdict !== undefined && verdict !== 'passed') return undefined
  return latest?.verdict === 'passed' && existsSync(file) ? file : undefined
}
