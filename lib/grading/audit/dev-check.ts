import { lintTask } from '../../course/authoring/lint-task.ts'
import type { Track } from '../../course/track/load.ts'
import type { Task } from '../../course/track/task.ts'
import { loadGrader } from '../grader/load-grader.ts'
import type { ConfusionMatrix } from './confusion-matrix.ts'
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
  stubs: StubResult[]
  solutions: CorrectProgramResult[]
  variants: CorrectProgramResult[]
  mistakes: BuggyProgramResult[]
  /** One per task. */
  confusion: ConfusionMatrix[]
  ok: boolean
}

export async function runDevCheck(options: DevCheckOptions): Promise<DevCheckReport> {
  const { root, track } = options
  const tasks = []
  const verifications = []
  for (const task of options.tasks) {
    const gaps = lintTask(root, track, task, await loadGrader(root, task))
    tasks.push({ task: task.number, complete: gaps.length === 0, gaps })
    verifications.push(await verifyPrograms(task, options))
  }
  const report = {
    tasks,
    stubs: verifications.map(({ stub }) => stub),
    solutions: verifications.map(({ solution }) => solution),
    variants: verifications.flatMap(({ variants }) => variants),
    mistakes: verifications.flatMap(({ mistakes }) => mistakes),
    confusion: verifications.map(({ confusion }) => confusion),
  }
  return { ...report, ok: isOk(report) }
}

function isOk({ tasks, stubs, solutions, variants, mistakes, confusion }: Omit<DevCheckReport, 'ok'>) {
  return (
    tasks.every(({ complete }) => complete) &&
    stubs.every(({ failed, failedAsExpected }) => failed && failedAsExpected) &&
    [...solutions, ...variants].every(({ passed }) => passed) &&
    mistakes.every(({ failed, isDiagnosed, stepsValid }) => failed && isDiagnosed && stepsValid) &&
    confusion.every(({ isAllCorrect }) => isAllCorrect)
  )
}
