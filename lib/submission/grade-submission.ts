import { readFileSync } from 'node:fs'
import { relative } from 'node:path'
import { getLanguage, type Language } from '../common/language.ts'
import { findPackageRoot } from '../course/track/root.ts'
import { isUntouchedStub } from '../course/track/stubs.ts'
import { hasBothLanguages } from '../course/workspace/current-program.ts'
import type { UserSession } from '../course/workspace/learner.ts'
import type { TaskSubmission } from '../course/workspace/submission.ts'
import type { Workspace } from '../course/workspace/workspace.ts'
import type { GradeFunction } from '../grading/grade/grade.ts'
import type { GradeOptions } from '../grading/grade/job.ts'
import type { GradeResult } from '../grading/grade/result.ts'
import type { Report } from '../report/report.ts'
import type { Grader } from '../rules/grader/grader.ts'
import type { Bundle, BundleResult } from '../runtime/program/bundle.ts'
import type { ProgramRunner } from '../runtime/sandbox/sandbox.ts'
import type { SourceFile } from './program-snapshot.ts'

/** `sources` is the text that was graded. It's set if the program counts as the learner's progress. */
export type SubmissionResult = GradeResult & { sources?: SourceFile[] | undefined }

/** Grades a submission without recording the attempt. */
export async function gradeSubmission(
  sandbox: ProgramRunner,
  submission: TaskSubmission,
  { now, cwd }: Pick<UserSession, 'now' | 'cwd'>,
  options: Omit<GradeOptions, 'task' | 'grader' | 'file' | 'sandbox' | 'now' | 'passed'> & {
    skipDebrief?: boolean
    /** Called instead of `grade`, by a caller that wraps it. */
    grade?: GradeFunction | undefined
    /** If `signal` aborts during the debrief, `save` gets the pass at once, so that it isn't lost. It must not throw. */
    keepPass?: { signal: AbortSignal; save(result: SubmissionResult): void }
  },
): Promise<SubmissionResult> {
  const [grading, { loadGrader }, { listPassedPrograms }, { buildWithSources }] = await Promise.all([
    import('../grading/grade/grade.ts'),
    import('../rules/grader/load-grader.ts'),
    import('../grading/lesson/programs.ts'),
    import('./program-snapshot.ts'),
  ])
  const { task, file, workspace } = submission
  const grader = await loadGrader(findPackageRoot(), task)
  const playRematch =
    workspace && grader.answers && ((bundle: Bundle) => tryRematch(workspace, grader, bundle, sandbox))
  const passed = listPassedPrograms(workspace)
  const debrief = options.skipDebrief ? {} : { passed, playRematch }
  const isStub = isUntouchedStub(readFileSync(file, 'utf8'), task)
  const earlier = passed.get(task.number)
  const other = isStub && typeof earlier === 'object' && earlier.file !== file ? earlier : undefined
  const passedWith = other?.file === undefined ? other?.passedWith : relative(cwd, other.file)
  const language = findResultLanguage(submission)
  const { keepPass, grade = grading.grade } = options
  let sources: SourceFile[] | undefined
  async function buildAndKeepSources(): Promise<BundleResult> {
    const built = await buildWithSources(file)
    sources = built.sources
    return built.bundled
  }
  const build = workspace && buildAndKeepSources
  const finished = new AbortController()
  const beforeDebrief = (result: GradeResult) =>
    keepPass?.signal.addEventListener('abort', () => keepPass.save({ ...result, sources }), {
      signal: finished.signal,
    })
  try {
    const result = await grade(
      { task, grader, file, isStub, passedWith, language, sandbox, now, build, ...options, ...debrief },
      beforeDebrief,
    )
    return { ...result, sources }
  } finally {
    finished.abort()
  }
}

/** The language that a result names. It names none unless the workspace has both. */
export function findResultLanguage({ file, workspace }: TaskSubmission): Language | undefined {
  return workspace && hasBothLanguages(workspace) ? getLanguage(file) : undefined
}

/** A damaged attack file must not cost the learner a pass. */
async function tryRematch(workspace: Workspace, grader: Grader, bundle: Bundle, sandbox: ProgramRunner) {
  const [{ playRematch }, { loadAttack }] = await Promise.all([
    import('../playground/challenges/rematch.ts'),
    import('../playground/challenges/saved-attacks.ts'),
  ])
  const rematch = await playRematch(grader, { bundle, sandbox }, (id) => loadAttack(workspace, id)).catch(
    () => undefined,
  )
  if (rematch === undefined) return undefined
  const { task, verdict } = rematch
  const isBroken = verdict.kind === 'won'
  return { task, isBroken, outcome: isBroken ? verdict.symptom.message : verdict.reason }
}

export function isPassed({ verdict }: Report): boolean {
  return verdict === 'passed'
}
