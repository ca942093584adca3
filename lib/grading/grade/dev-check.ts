import { lintTask } from '../../course/track/lint-task.ts'
import type { Track } from '../../course/track/load.ts'
import type { Task } from '../../course/track/task.ts'
import type { ConfusionMatrix } from './confusion-matrix.ts'
import { loadGrader } from './load-grader.ts'
import {
  type BuggyProgramResult,
  type CorrectProgramResult,
  type StubResult,
  type VerifyOptions,
  verifyPrograms,
} from './verify-programs.ts'

/** `tasks` are those to be proved. */
type DevCheckOptions = VerifyOptions & { track: Track; tasks: Task[] }

/** The author's proof: nothing is missing, stubs fail as meant, right programs pass, wrong ones fail and are named. */
export type DevCheckReport = {
  /** What each task still lacks, as sentences that say what to do. */
  tasks: { task: string; complete: boolean; gaps: string[] }[]
  stubs: StubResult[]
  solutions: CorrectProgramResult[]
  variants: CorrectProgramResult[]
  mistakes: BuggyProgramResult[]
  /** One a task. */
  confusion: ConfusionMatrix[]
  ok: boolean
}

export async function runDevCheck(job: DevCheckOptions): Promise<DevCheckReport> {
  const { root, track } = job
  const tasks = []
  const tried = []
  for (const task of job.tasks) {
    const gaps = lintTask(root, track, task, (await loadGrader(root, task)).checks)
    tasks.push({ task: task.number, complete: gaps.length === 0, gaps })
    tried.push(await verifyPrograms(task, job))
  }
  const report = {
    tasks,
    stubs: tried.map(({ stub }) => stub),
    solutions: tried.map(({ solution }) => solution),
    variants: tried.flatMap(({ variants }) => variants),
    mistakes: tried.flatMap(({ mistakes }) => mistakes),
    confusion: tried.map(({ confusion }) => confusion),
  }
  return { ...report, ok: isProved(report) }
}

function isProved({ tasks, stubs, solutions, variants, mistakes, confusion }: Omit<DevCheckReport, 'ok'>) {
  return (
    tasks.every(({ complete }) => complete) &&
    stubs.every(({ failed, asMeant }) => failed && asMeant) &&
    [...solutions, ...variants].every(({ passed }) => passed) &&
    mistakes.every(({ failed, named }) => failed && named) &&
    confusion.every(({ clear }) => clear)
  )
}
