import type { Track } from '../../course/track/load.ts'
import type { Task } from '../../course/track/task.ts'
import type { TaskSections } from '../../course/track/task-sections.ts'
import type { Hint } from '../../course/track/task-text.ts'
import type { RaceConfig } from '../../demos/lww/config.ts'
import type { LwwDemo } from '../../demos/lww/demo.ts'
import type { ProgramExploration } from '../../grading/grade/explore-program.ts'
import type { ExplorationProgress } from '../../grading/grade/explore-sizes.ts'
import type { GradeEvent } from '../../grading/grade/grade-event.ts'
import type { Report } from '../../grading/grade/report.ts'
import type { Plan } from '../../simulator/trace/plan.ts'
import type { Trace } from '../../simulator/trace/trace.ts'
import type { TaskStatus } from '../text/track-text.ts'
import type { SolutionSources } from './run/state.ts'
import type { StudyTexts } from './study/items.ts'

/**
 * Everything the screens need from the rest of the workbench. What goes wrong in here is shown on the screen, which
 * stays usable: a UserError by its own sentence, anything else as the workbench's mistake.
 */
export type TuiServices = {
  track: Track
  /** Starts the processes that a grading needs, so that they're ready when it's asked for. */
  prepare(): void
  /** Asked again whenever it may have changed. */
  progressOf(task: Task): TaskProgressSummary
  textOf(task: Task): TaskSections
  hintsOf(task: Task): Hint[]
  /** All that there is to study. */
  studyTexts(): Promise<StudyTexts>
  /** Runs the race of the two rules, on our own stores. */
  race(setting: RaceConfig): Promise<LwwDemo>
  /** The learner's file, as an absolute path. */
  fileOf(task: Task): string
  /** The folder that paths are shown relative to. */
  base: string
  /**
   * Grades the learner's file. `onEvent` hears of each step as it happens; the promise resolves with the report that
   * `done` carried. Stops soon after `signal` aborts, by resolving or rejecting, no matter which. After `smallEnough`
   * aborts, a failing run is made no smaller, and the report comes at once. `again` is the plan of the run that was on
   * the screen: it is run first, and the event `again` tells what it shows now.
   */
  grade(
    task: Task,
    onEvent: (event: GradeEvent) => void,
    signal: AbortSignal,
    smallEnough?: AbortSignal,
    again?: Plan,
  ): Promise<Report>
  /** Searches the schedules of the learner's file for some seconds. Rejects soon after `signal` aborts. */
  explore(
    task: Task,
    onProgress: (soFar: ExplorationProgress) => void,
    signal: AbortSignal,
  ): Promise<ProgramExploration>
  /** The learner's program and ours, which is noted as seen. */
  solutionOf(task: Task): SolutionSources
  /** What the last grading of the learner's file found, here or in another terminal, and the run that shows it. */
  lastResult(task: Pick<Task, 'number'>): LastGradingResult | undefined
  /** The run that the newest grading of any of the learner's files showed. */
  lastRun(): Trace | undefined
  /** Whether the file still is the program that was graded. */
  isCurrent(report: Report): Promise<boolean>
  /** Calls `onChange` after a grading was recorded, here or in another terminal, until the returned function is called. */
  watchRecord(onChange: () => void): () => void
  /** Notes that the learner has seen the hints up to this level. */
  recordHint(task: Task, level: number): void | Promise<void>
  /** Calls `onChange` after each change of the file, until the returned function is called. */
  watch(file: string, onChange: () => void): () => void
  /** Why there is no editor to open, as a sentence that says what to do; undefined when there is one. */
  noEditor: string | undefined
  /**
   * At a line, if one is given. Resolves when the learner has left the editor, with whether he changed the file; until
   * then it has the terminal.
   */
  openEditor(file: string, line?: number): Promise<boolean>
  clock: TuiClock
}

export type LastGradingResult = { report: Report; featuredRun?: Trace | undefined }

/** `hints` are the levels of those that were shown, in the order in which they were. */
export type TaskProgressSummary = { status: TaskStatus; stars: number; attempts: number; hints: number[] }

/** Real time, in milliseconds from any beginning. */
export type TuiClock = {
  now(): number
  /** Calls `run` every `ms`, until the returned function is called. */
  every(ms: number, run: () => void): () => void
}
