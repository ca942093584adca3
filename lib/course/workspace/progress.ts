import { isRecord } from '../../simulator/protocol/message.ts'
import type { Task } from '../track/task.ts'
import { isNonNegativeInteger, isStarCount, type JournalEntry, parseFields } from './journal-entry.ts'

/** The contents of `progress.json`. */
export type Progress = {
  version: 1
  /** The number of journal bytes already applied. */
  counted: number
  /** Omits tasks with no activity. */
  tasks: { [number: string]: TaskProgress }
}

export type TaskProgress = {
  status: 'new' | 'started' | 'passed'
  /** Stars earned by the best passing attempt, or 0. */
  stars: number
  attempts: number
  /** ISO 8601 timestamp of the best passing attempt. */
  bestAt?: string
  /** Hint levels, in the order they were shown. */
  hintsSeen: number[]
  solutionSeen: boolean
}

export const emptyProgress: Progress = { version: 1, counted: 0, tasks: {} }

export function getTaskProgress(progress: Progress, task: Pick<Task, 'number'>): TaskProgress {
  return (Object.hasOwn(progress.tasks, task.number) ? progress.tasks[task.number] : undefined) ?? notStarted
}

const notStarted: TaskProgress = { status: 'new', stars: 0, attempts: 0, hintsSeen: [], solutionSeen: false }

/** `end` is the journal's byte offset after the last entry. */
export function applyEntries(progress: Progress, entries: JournalEntry[], end: number): Progress {
  const tasks = { ...progress.tasks }
  for (const entry of entries) {
    const before = getTaskProgress({ ...progress, tasks }, { number: entry.task })
    tasks[entry.task] = applyEntry(before, entry)
  }
  return { version: 1, counted: end, tasks }
}

function applyEntry(before: TaskProgress, entry: JournalEntry): TaskProgress {
  const status = before.status === 'passed' ? 'passed' : 'started'
  switch (entry.kind) {
    case 'attempt': {
      const after = { ...before, status, attempts: before.attempts + 1 } satisfies TaskProgress
      const isNewBest = entry.verdict === 'passed' && (status !== 'passed' || entry.stars > before.stars)
      return isNewBest ? { ...after, status: 'passed', stars: entry.stars, bestAt: entry.at } : after
    }
    case 'hint':
      return { ...before, status, hintsSeen: [...new Set([...before.hintsSeen, entry.level])] }
    case 'solution':
      return { ...before, status, solutionSeen: true }
  }
}

export type ParsedProgress = { kind: 'valid'; progress: Progress } | { kind: 'corrupt' }

/** Validates by hand, because importing zod would use up the startup budget of `workbench list`. */
export function parseProgress(text: string): ParsedProgress {
  const file = parseFields(text)
  if (file.version !== 1 || !isNonNegativeInteger(file.counted) || !isRecord(file.tasks))
    return { kind: 'corrupt' }
  if (!Object.values(file.tasks).every(isTaskProgress)) return { kind: 'corrupt' }
  return { kind: 'valid', progress: file as Progress }
}

function isTaskProgress(value: unknown): value is TaskProgress {
  return (
    isRecord(value) &&
    ['new', 'started', 'passed'].some((status) => status === value.status) &&
    isStarCount(value.stars) &&
    isNonNegativeInteger(value.attempts) &&
    (value.bestAt === undefined || typeof value.bestAt === 'string') &&
    Array.isArray(value.hintsSeen) &&
    value.hintsSeen.every(isNonNegativeInteger) &&
    typeof value.solutionSeen === 'boolean'
  )
}
