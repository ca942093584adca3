import type { PracticeHistory } from '../study/practice-order.ts'
import type { Task } from '../track/task.ts'
import { countTaskStars } from '../track/task-sections.ts'
import { type GradingAttempt, type JournalEntry, syncAndReadJournal, type TaskEntry } from './journal.ts'
import type { Workspace } from './workspace.ts'

/** By task number. Omits tasks with no activity. */
export type Progress = ReadonlyMap<string, TaskProgress>

/** How an attempt ended, if it didn't pass. */
export type Setback = 'failed' | 'inconclusive'

export function toSetback(verdict: string): Setback | undefined {
  if (verdict === 'passed') return undefined
  return verdict === 'inconclusive' ? 'inconclusive' : 'failed'
}

/** `setback` is set if the program's latest attempt didn't pass. An earlier pass still counts. */
type ProgramProgress = Pick<GradingAttempt, 'program' | 'isCommand'> & {
  hasPassed: boolean
  setback?: Setback | undefined
}

export type TaskProgress = {
  status: 'new' | 'started' | 'passed'
  /** By the journal's name for each program that was graded. */
  programs: ReadonlyMap<GradingAttempt['program'], ProgramProgress>
  /** The `--bin` command that was graded last, unless a file was graded or chosen since. */
  lastCommand?: string | undefined
  /** Whether the task's best pass was only partly checked. */
  isPartial?: boolean
  /** Stars earned by the best passing attempt, or 0. */
  stars: number
  attempts: number
  /** Hint IDs, in the order they were shown. */
  hintsSeen: string[]
  /** The slugs of the solved challenges. They never affect the status. */
  challenges?: string[] | undefined
}

export function readProgress(workspace: Workspace): Progress {
  return computeProgress(syncAndReadJournal(workspace))
}

export function readPracticeHistory(workspace: Workspace): PracticeHistory {
  const entries = syncAndReadJournal(workspace)
  const passed = [...computeProgress(entries)].filter(([, { status }]) => status === 'passed')
  return {
    ratings: new Map(entries.filter((entry) => entry.kind === 'rating').map((entry) => [entry.id, entry])),
    passedTasks: new Set(passed.map(([number]) => number)),
  }
}

export function getTaskProgress(progress: Progress | undefined, task: Pick<Task, 'number'>): TaskProgress {
  return progress?.get(task.number) ?? notStarted
}

/** The journal may record more stars than the task has, so the count is capped. */
export function countEarnedStars(progress: Progress | undefined, task: Task): number {
  const { stars } = getTaskProgress(progress, task)
  return stars === 0 ? 0 : Math.min(stars, countTaskStars(task))
}

const notStarted: TaskProgress = { status: 'new', programs: new Map(), stars: 0, attempts: 0, hintsSeen: [] }

export function computeProgress(entries: readonly JournalEntry[]): Progress {
  const progress = new Map<string, TaskProgress>()
  for (const entry of entries)
    if (entry.kind !== 'rating')
      progress.set(entry.task, applyEntry(progress.get(entry.task) ?? notStarted, entry))
  return progress
}

function applyEntry(before: TaskProgress, entry: TaskEntry): TaskProgress {
  switch (entry.kind) {
    case 'attempt':
      return applyAttempt(before, entry)
    case 'hint':
      return { ...before, hintsSeen: [...new Set([...before.hintsSeen, entry.id])] }
    case 'challenge':
      return {
        ...before,
        challenges: [...new Set([...(before.challenges ?? []), entry.slug])],
      }
    case 'program':
      return { ...before, lastCommand: undefined }
    case 'pin':
    case 'solution':
      return before
  }
}

function applyAttempt(
  before: TaskProgress,
  { program, isCommand, verdict, stars, isPartial = false }: GradingAttempt,
): TaskProgress {
  const setback = toSetback(verdict)
  const programs = new Map(before.programs)
  const hasPassed = !setback || before.programs.get(program)?.hasPassed === true
  programs.set(program, { program, isCommand, setback, hasPassed })
  const lastCommand = isCommand ? program : undefined
  const after = { ...before, programs, lastCommand, attempts: before.attempts + 1 }
  if (setback) return { ...after, status: before.status === 'passed' ? 'passed' : 'started' }
  const isBest = before.status !== 'passed' || stars > before.stars || (stars === before.stars && !isPartial)
  return isBest ? { ...after, status: 'passed', stars, isPartial } : after
}
