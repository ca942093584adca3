import type { Track } from '../../../course/track/load.ts'
import type { Task } from '../../../course/track/task.ts'
import type { TaskSections } from '../../../course/track/task-sections.ts'
import type { Hint } from '../../../course/track/task-text.ts'
import type { Comparison, ComparisonProgress, ComparisonResult } from '../../../demos/compare/comparison.ts'
import type { FanoutQuery, FanoutResults } from '../../../demos/fanout/calculate.ts'
import type { RaceConfig } from '../../../demos/lww/config.ts'
import type { LwwDemo } from '../../../demos/lww/demo.ts'
import type { ProblemRun } from '../../../grading/lesson/run-problem.ts'
import type { ListedChallenge } from '../../../playground/challenges/list.ts'
import type { Repair } from '../../../playground/repair/open-repair.ts'
import type { Ending } from '../../../render/print/ending-text.ts'
import type { GradeEvent } from '../../../report/grade-event.ts'
import type { Report } from '../../../report/report.ts'
import type { KnownMistake } from '../../../rules/grader/known-mistakes.ts'
import type { CodeRecording } from '../../../runtime/program/code-recording.ts'
import type { Bundle } from '../../../runtime/program/source-location.ts'
import type { LiveRun } from '../../../runtime/sandbox/live-run.ts'
import type { Plan } from '../../../simulator/trace/plan.ts'
import type { Trace } from '../../../simulator/trace/trace.ts'
import type { RepairResult } from '../../../submission/check-repair.ts'
import type { SavedResult } from '../../../submission/load-runs.ts'
import type { PlaygroundSetup, PlayState, SavedFile } from '../../screens/playground/state.ts'
import type { SolutionSources } from '../../screens/run/state.ts'
import type { StudyTexts } from '../../screens/study/items.ts'
import type { TaskProgressSummary } from '../../screens/task/state.ts'

/** The UI's interface to the rest of the workbench. Errors thrown here are displayed, and the UI stays usable. */
export type TuiServices = {
  track: Track
  getProgress(task: Task): TaskProgressSummary
  readTask(task: Task): TaskSections
  /** Runs the task's problem, on the learner's earlier program where possible. */
  runProblem(task: Task): Promise<ProblemRun>
  calculateFanout(query: FanoutQuery, signal: AbortSignal): Promise<FanoutResults>
  readHints(task: Task): Hint[]
  studyTexts(): Promise<StudyTexts>
  /** Runs the lost write demo on the reference stores. */
  race(config: RaceConfig): Promise<LwwDemo>
  /** The learner's file, as an absolute path. */
  getFile(task: Task): string
  /** While the task's file is untouched, an earlier task whose code the learner could start from. */
  findStartingPoint(task: Task): Task | undefined
  /** Replaces the task's file with a copy of the learner's code for `from`. */
  startFrom(task: Task, from: Task): void
  /** The folder that paths are shown relative to. */
  base: string
  /** Settles soon after `signal` aborts. `shrinkSignal` only stops shrinking. `rerunPlan` runs before the other plans. */
  grade(
    task: Task,
    onEvent: (event: GradeEvent) => void,
    signal: AbortSignal,
    shrinkSignal?: AbortSignal,
    rerunPlan?: Plan,
  ): Promise<Report>
  /** Like `grade`, for a mistake's example program. It saves nothing. */
  gradeExample(
    mistake: KnownMistake,
    onEvent: (event: GradeEvent) => void,
    signal: AbortSignal,
    shrinkSignal: AbortSignal,
  ): Promise<Report>
  /** Rejects soon after `signal` aborts. */
  runComparison(
    comparison: Comparison,
    signal: AbortSignal,
    onProgress: (progress: ComparisonProgress) => void,
  ): Promise<ComparisonResult>
  /** Runs all of the learner's broadcasts and CRDTs, and sums up their progress. Rejects soon after `signal` aborts. */
  compare(signal: AbortSignal, onProgress: (progress: ComparisonProgress) => void): Promise<Ending>
  /** Repeats a run of the program in `file` with instrumentation, or only its first `maxEvents` events. */
  recordCode(file: string, trace: Trace, maxEvents?: number): Promise<CodeRecording>
  /** Returns the learner's code and the model solution, and records that the solution was viewed. */
  revealSolution(task: Task): SolutionSources
  /** The task's saved result, which may come from another terminal. */
  lastResult(task: Pick<Task, 'number'>): SavedResult | undefined
  /** Resolves to undefined unless the run is the one that the saved report describes. */
  reproduceRun(result: SavedResult): Promise<Trace | undefined>
  /** Whether the program is unchanged since it was graded. */
  isCurrent(report: Report): Promise<boolean>
  /** Calls `onChange` when any process records a result. Returns a function that unsubscribes. */
  watchRecord(onChange: () => void): () => void
  recordHint(task: Task, level: number): void | Promise<void>
  /** Watches a program and its imports. Returns a function that stops watching. */
  watch(file: string, onChange: () => void): () => void
  /** Explains why no editor is available, if none is. */
  editorError: string | undefined
  /** Resolves when the editor exits, to whether the file changed. */
  openEditor(file: string, line?: number): Promise<boolean>
  listChallenges(): Promise<ListedChallenge[]>
  /** Makes the learner's copy of a challenge's program if it's missing. */
  openRepair(task: Task, slug: string): Promise<Repair>
  /** Records the outcome. Rejects soon after `signal` aborts. */
  checkRepair(
    repair: Repair,
    signal: AbortSignal,
    onProgress: (result: RepairResult) => void,
  ): Promise<RepairResult>
  playground: PlaygroundServices
  clock: TuiClock
}

/** Monotonic real time, in milliseconds. */
export type TuiClock = {
  now(): number
  /** Calls `run` every `ms`, until the returned function is called. */
  every(ms: number, run: () => void): () => void
}

export type PlaygroundServices = {
  /** Sets up the learner's program, with a new cluster or else at a point in a graded run. */
  load(task: Task, run?: { plan: Plan; at: number }): Promise<PlaygroundSetup>
  build(file: string): Promise<{ run: LiveRun } | { error: NonNullable<PlayState['error']> }>
  /** Runs a program that is already built. */
  start(bundle: Bundle): LiveRun
  /** Writes the plan to a new file. */
  save(playground: { task: Task; plan: Plan; file: string; isReference: boolean }): Promise<SavedFile>
  /** Searches for a solution first, which can take a few seconds. Rejects soon after the request's signal aborts. */
  loadChallenge(task: Task, request: ChallengeRequest): Promise<PlaygroundSetup>
  /** Runs a whole plan, apart from any live run. */
  simulate(bundle: Bundle, plan: Plan): Promise<Trace>
  /** Saves the winning plan too, for a repair or a later task to face. */
  recordWin(task: Task, slug: string, plan: Plan): void
}

/** Defaults to the task's first challenge, on the learner's program if it has passed, and otherwise on our solution. */
export type ChallengeRequest = {
  slug?: string | undefined
  ownFile?: string | undefined
  isReference?: boolean
  signal: AbortSignal
}
