import type { Language } from '../../../common/language.ts'
import type { Concept } from '../../../course/study/concepts.ts'
import type { InterviewQuestion } from '../../../course/study/interview.ts'
import type { PracticeHistory, Rating } from '../../../course/study/practice-order.ts'
import type { Prerequisite } from '../../../course/study/prerequisites.ts'
import type { ReadingItem } from '../../../course/study/reading.ts'
import type { PredictionAnswer } from '../../../course/track/find-answer.ts'
import type { Track } from '../../../course/track/load.ts'
import type { SolutionDesign } from '../../../course/track/solutions.ts'
import type { Task } from '../../../course/track/task.ts'
import type { TaskSections } from '../../../course/track/task-sections.ts'
import type { Hint } from '../../../course/track/task-text.ts'
import type { Comparison, ComparisonProgress, ComparisonResult } from '../../../demos/compare/comparison.ts'
import type { FanoutQuery, FanoutResults } from '../../../demos/fanout/calculate.ts'
import type { GossipRun } from '../../../demos/fanout/gossip-run.ts'
import type { RaceConfig } from '../../../demos/lww/config.ts'
import type { LwwDemo } from '../../../demos/lww/demo.ts'
import type { Baseline, TableProgram, TableRun } from '../../../demos/table-run.ts'
import type { ListedChallenge } from '../../../playground/challenges/list.ts'
import type { Ending } from '../../../render/print/ending-text.ts'
import type { LoadedProblem } from '../../../render/print/task-overview.ts'
import type { TrackEntry } from '../../../render/print/track-text.ts'
import type { GradeEvent } from '../../../report/grade-event.ts'
import type { CheckResult, Report } from '../../../report/report.ts'
import type { CompilerFindings } from '../../../report/slip.ts'
import type { PlainGossip } from '../../../rules/grader/grader.ts'
import type { KnownMistake } from '../../../rules/grader/known-mistakes.ts'
import type { CodeRecording, RecordingLimit } from '../../../runtime/program/code-recording.ts'
import type { Plan } from '../../../simulator/trace/plan.ts'
import type { Trace } from '../../../simulator/trace/trace.ts'
import type { SavedResult } from '../../../submission/load-runs.ts'
import type { GradingTrigger } from '../../../submission/record-grading.ts'
import type { StartingProgram } from '../../../submission/start-from/start-from.ts'
import type { PlaygroundServices } from './playground-services.ts'
import type { RaceCheckService } from './race-check.ts'

/** A program that isn't its task's current one. `isLanguageSwitch` is set if switching languages would choose it. */
export type OtherProgram = { file: string; isLanguageSwitch: boolean }

/** The UI's interface to the rest of the workbench. Errors thrown here are displayed, and the UI stays usable. */
export type TuiServices = {
  track: Track
  getProgress(task: Task): TaskProgressSummary
  readTask(task: Task): TaskSections
  /** Runs the task's problem, on the learner's earlier program where possible. */
  runProblem(task: Task): Promise<LoadedProblem>
  /** Runs the task's example. Rejects soon after `signal` aborts. */
  runTable(request: TableRequest, signal: AbortSignal): Promise<LoadedTable | GossipTable | MissingTable>
  /** The figures that a table's ending compares the program with. */
  measureEarlierDesign(baseline: Baseline, signal: AbortSignal): Promise<string[]>
  /** The task's saved result, if it has a failing run of the program that is now in `file`. */
  findCurrentFailure(task: Task, file: string): Promise<SavedResult | undefined>
  calculateFanout(query: FanoutQuery, signal: AbortSignal): Promise<FanoutResults>
  readHints(task: Task): Hint[]
  studyTexts(): Promise<StudyTexts>
  readPracticeHistory(): PracticeHistory
  /** Returns once the rating is on disk. */
  recordRating(rating: Rating): void
  /** Simulates plain gossip with the default seed. */
  runGossip(gossip: PlainGossip): Promise<GossipRun>
  /** Runs the lost write demo on the reference stores. */
  race(config: RaceConfig): Promise<LwwDemo>
  /** The absolute path of the task's current program. */
  getFile(task: Task): string
  /** Switches the task, and those that aren't started, to their files in `language`. */
  chooseLanguage(task: Task, language: Language): void
  /** Whether the learner has edited the task's stub. */
  isStarted(task: Task): boolean
  /** While the task's file is untouched, an earlier task whose code the learner could start from. */
  findStartingPoint(task: Task): Task | undefined
  /** Replaces the task's file with a copy of the learner's code for `from`. */
  startFrom(task: Task, from: Task): Promise<StartingProgram['kind']>
  /** Whether the task's file is an untouched stub that has since changed. */
  hasOutdatedStub(task: Task): boolean
  /** The folder that paths are shown relative to. */
  base: string
  /** Settles soon after `signal` aborts. `shrinkSignal` only stops shrinking. `rerunPlan` runs before the other plans. */
  grade(
    task: Task,
    onEvent: (event: GradeEvent) => void,
    signal: AbortSignal,
    shrinkSignal?: AbortSignal,
    rerunPlan?: Plan,
    trigger?: GradingTrigger,
  ): Promise<Report>
  /** Like `grade`, for one of our programs. It saves nothing. */
  gradeExample(example: ShippedExample, ...args: GradingArgs): Promise<Report>
  /** Rejects soon after `signal` aborts. */
  runComparison(
    comparison: Comparison,
    signal: AbortSignal,
    onProgress: (progress: ComparisonProgress) => void,
  ): Promise<ComparisonResult>
  /** Runs all of the learner's broadcasts and CRDTs, and sums up their progress. Rejects soon after `signal` aborts. */
  compare(signal: AbortSignal, onProgress: (progress: ComparisonProgress) => void): Promise<Ending>
  /** Repeats a run of the program in `file` with instrumentation, or only the part within `limit`. `task` adds its stubs. */
  recordCode(file: string, trace: Trace, limit?: RecordingLimit, task?: string): Promise<CodeRecording>
  /** Asks the compiler for a program's unknown names. It never rejects, and `signal` kills the compiler. */
  checkNames(
    program: { task: string; file: string },
    signal: AbortSignal,
  ): Promise<CompilerFindings | undefined>
  /** An extra supplies this. Without it, the UI doesn't mention data races. */
  checkRaces?: RaceCheckService | undefined
  /** Returns the learner's code and our designs, and records that the solution was viewed. */
  revealSolution(task: Task): SolutionSources
  /** The task's saved result, which may come from another terminal. */
  lastResult(task: Pick<Task, 'number'>): SavedResult | undefined
  /** Resolves to undefined unless the run is the one that the saved report describes. */
  reproduceRun(result: SavedResult): Promise<Trace | undefined>
  /** Repeats and shrinks the run in which the report's program missed this star. */
  replayStar(report: Report, star: CheckResult): Promise<{ report: Report; featuredRun?: Trace | undefined }>
  /** Whether the program is unchanged since it was graded. */
  isCurrent(result: SavedResult): Promise<boolean>
  /** Calls `onChange` when any process records a result. Returns a function that unsubscribes. */
  watchRecord(onChange: () => void): () => void
  recordHint(task: Task, hint: Hint): void | Promise<void>
  /** Watches a program and its imports, less often while it isn't urgent. Returns a function that stops watching. */
  watch(file: string, onChange: () => void, isUrgent?: () => boolean): () => void
  /** Like `watch`, for whichever program is the task's current one. `onOtherSave` gets the others' edits. */
  watchTask(
    task: Task,
    onChange: () => void,
    onOtherSave: (other: OtherProgram) => void,
    isUrgent?: () => boolean,
  ): () => void
  /** Explains why no editor is available, if none is. */
  editorError: string | undefined
  /** Resolves when the editor exits, to whether the file changed. */
  openEditor(file: string, line?: number): Promise<boolean>
  listChallenges(): Promise<ListedChallenge[]>
  playground: PlaygroundServices
  clock: TuiClock
}

export type GradingArgs = [onEvent: (event: GradeEvent) => void, signal: AbortSignal, shrink: AbortSignal]

/** A mistake's example. */
export type ShippedExample = Pick<KnownMistake, 'task' | 'title' | 'program'>

/** `file` is the learner's program, if there is one. `isReference` runs our solution instead. */
export type TableRequest = { task: Task; file: string | undefined; isReference: boolean; seed: number }

export type LoadedTable = { program: TableProgram; run: TableRun; answer?: PredictionAnswer | undefined }

/** The table of a task that has no cluster of its own. */
export type GossipTable = { plainGossip: PlainGossip }

/** The task has no table. `nearestTask` is the next one that does. */
type MissingTable = { nearestTask: Task }

/** Monotonic real time, in milliseconds. */
export type TuiClock = {
  now(): number
  /** Calls `run` every `ms`, until the returned function is called. */
  every(ms: number, run: () => void): () => void
}

/** `hints` lists the IDs of the revealed hints, oldest first. */
export type TaskProgressSummary = Omit<TrackEntry, 'task'> & { attempts: number; hints: string[] }

export type SolutionSources = { own: string; designs: [SolutionDesign, ...SolutionDesign[]] }

export type StudyTexts = {
  interview: InterviewQuestion[]
  mistakes: KnownMistake[]
  concepts: Concept[]
  comparisons: Comparison[]
  reading: ReadingItem[]
  /** The entry with `order` is the task dependency graph. */
  prerequisites: (Prerequisite | { order: readonly Task[] })[]
}
