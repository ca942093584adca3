import { loadKeyMistakes } from '../../course/study/key-mistakes.ts'
import { loadReadingList } from '../../course/study/reading.ts'
import type { Track } from '../../course/track/load.ts'
import type { Task } from '../../course/track/task.ts'
import { loadGrader } from '../../rules/grader/load-grader.ts'
import type { ConfusionMatrix } from './confusion-matrix.ts'
import { lintTask } from './lint-task.ts'
import { findExampleDefects, type TaskDefect } from './task-defects.ts'
import { type ProblemResult, verifyProblem } from './verify-problem.ts'
import {
  type BuggyProgramResult,
  type CorrectProgramResult,
  type StubResult,
  type VerifyOptions,
  verifyPrograms,
} from './verify-programs.ts'

type DevCheckOptions = VerifyOptions & { track: Track; tasks: Task[] }

/** For task authors: tasks are complete, stubs fail as intended, solutions pass, and mistakes fail and are diagnosed. */
export type DevCheckReport = {
  /** `gaps` are the task's lint errors. */
  tasks: { task: string; complete: boolean; gaps: string[] }[]
  /** One per task that defines a problem. */
  problems: ProblemResult[]
  stubs: StubResult[]
  solutions: CorrectProgramResult[]
  variants: CorrectProgramResult[]
  /** The files of the variants that a sample left out. */
  skipped: string[]
  mistakes: BuggyProgramResult[]
  /** One per task. */
  confusion: ConfusionMatrix[]
  defects: TaskDefect[]
  ok: boolean
}

/** Throws a ContentError if a task's text or a study file is malformed. */
export async function runDevCheck(options: DevCheckOptions): Promise<DevCheckReport> {
  const { root, track } = options
  // Loading validates these two study files. `lintTask` loads the others.
  loadReadingList(root, track)
  loadKeyMistakes(root, track)
  const tasks = []
  const problems = []
  const verifications = []
  const defects = []
  for (const task of options.tasks) {
    const grader = await loadGrader(root, task)
    const gaps = lintTask(root, track, task, grader)
    tasks.push({ task: task.number, complete: gaps.length === 0, gaps })
    if (grader.problem) problems.push(await verifyProblem(task, grader.problem, options.sandbox))
    const verification = await verifyPrograms(task, grader, options)
    verifications.push(verification)
    defects.push(...verification.defects, ...(await findExampleDefects(task, grader, options.sandbox)))
  }
  const report = {
    tasks,
    problems,
    stubs: verifications.map(({ stub }) => stub),
    solutions: verifications.map(({ solution }) => solution),
    variants: verifications.flatMap(({ variants }) => variants),
    skipped: verifications.flatMap(({ skipped }) => skipped),
    mistakes: verifications.flatMap(({ mistakes }) => mistakes),
    confusion: verifications.map(({ confusion }) => confusion),
    defects,
  }
  return { ...report, ok: isOk(report) }
}

function isOk(report: Omit<DevCheckReport, 'ok'>): boolean {
  return (
    report.tasks.every(({ complete }) => complete) &&
    report.problems.every(({ isShown }) => isShown) &&
    report.stubs.every(({ failed, failedAsExpected }) => failed && failedAsExpected) &&
    [...report.solutions, ...report.variants].every(({ passed }) => passed) &&
    report.mistakes.every(({ failed, isDiagnosed, stepsValid }) => failed && isDiagnosed && stepsValid) &&
    report.confusion.every(({ isAllCorrect }) => isAllCorrect) &&
    report.defects.length === 0
  )
}
