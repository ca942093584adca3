import type { Debrief } from '../../../grading/grader/lesson.ts'
import type { ProblemProgram } from '../../../grading/lesson/run-problem.ts'
import type { EarlyVerdict, GradingStage } from '../../../grading/report/grade-event.ts'
import type { CheckResult, Report, RunOutcome } from '../../../grading/report/report.ts'
import type { CodeRecording, SourceOutline } from '../../../runtime/program/code-recording.ts'
import type { Trace } from '../../../simulator/trace/trace.ts'
import { hasNetworkPicture } from '../../models/network/picture.ts'
import { listLogs } from '../../models/playback/message-events.ts'
import type { RunPreview } from '../../models/viewer/preview.ts'
import type { TableMode } from '../../models/viewer/table-subject.ts'
import type { RunViewerState } from '../../models/viewer/viewer-state.ts'

/** The problem's run has only these, because the others would show the internals of our solution. */
const problemTabs = ['Why', 'Table', 'Network', 'Messages'] as const
const runTabs = [...problemTabs, 'Code', 'Logs', 'Checks'] as const
export type RunTab = 'Debrief' | (typeof runTabs)[number]

/** The progress and result of grading, and the run on display. */
export type RunState = {
  task: string
  /** Real time of the last tick, in ms. */
  now: number
  checks: Pick<CheckResult, 'id' | 'name' | 'required'>[]
  /** 0 until the program is built, and for a saved result. */
  plannedRuns: number
  /** Whether grading skipped some of the planned runs, because an earlier one had failed. */
  hasStoppedEarly?: boolean
  completed: CompletedRun[]
  /** The smallest counterexample so far, or the report's featured run. */
  smallest?: { trace: Trace; check: CheckResult | undefined } | undefined
  /** Known while `outcome` is still `running`, along with the work that remains. */
  earlyVerdict?: EarlyVerdict
  stage?: GradingStage | undefined
  outcome: RunScreenOutcome
  viewer?: RunViewerState | undefined
  /** The run that plays during grading. It covers the result until it ends, or the learner presses a key. */
  preview?: RunPreview | undefined
  previewed: Pick<CompletedRun, 'scenario' | 'seed'>[]
  isPreviewSkipped: boolean
  /** A large featured run. It replaces `viewer` once the learner leaves the debrief, which doesn't show a run. */
  deferredRun?: Trace | undefined
  /** The failure that was on display when grading started. Its run is repeated first. */
  previous: RunViewerState | undefined
  /** That run, repeated with the edited program. */
  rerun?: RunViewerState | undefined
  /** Set once the learner uses the viewer, so that new results don't replace it. */
  isPinned: boolean
  /** Undefined until the learner picks a tab. */
  tab?: RunTab | undefined
  /** The runs that the Code tab has shown. */
  recordings: ReadonlyMap<Trace, CodeRecordingState>
  tableMode: TableMode
  overlay?: 'details' | undefined
}

export type CodeRecordingState =
  | CodeRecording
  | { kind: 'loading'; source?: string | undefined; outline?: SourceOutline | undefined }
  | { kind: 'error'; message: string }

export type LastGradingResult = { report: Report; featuredRun?: Trace | undefined }

export type SolutionSources = { own: string; model: string }

export type CompletedRun = {
  scenario: string
  seed: number
  failed: CheckResult[]
  outcome: RunOutcome
  /** Passing traces are discarded once they use too much memory. */
  trace: Trace | undefined
}

type RunScreenOutcome =
  | { kind: 'running' }
  | { kind: 'graded'; report: Report }
  | { kind: 'stopped' }
  | { kind: 'problem'; program: ProblemProgram }
  | { kind: 'error'; message: string; isInternal: boolean }

export function getReport(run: RunState | undefined): Report | undefined {
  return run?.outcome.kind === 'graded' ? run.outcome.report : undefined
}

export function getDebrief(run: RunState | undefined): Debrief | undefined {
  return getReport(run)?.debrief
}

export function isProblemRun(run: RunState | undefined): boolean {
  return run?.outcome.kind === 'problem'
}

/** After a pass, Why appears only to explain a missed star. Logs appears if the run has any. */
export function listTabs(run: RunState): readonly RunTab[] {
  const isDrawn = (tab: RunTab) => tab !== 'Network' || (run.viewer && hasNetworkPicture(run.viewer))
  if (isProblemRun(run)) return problemTabs.filter(isDrawn)
  const tabs = runTabs
    .filter(isDrawn)
    .filter((tab) => tab !== 'Logs' || (run.viewer && listLogs(run.viewer.network).length > 0))
  if (!getDebrief(run)) return tabs
  return ['Debrief', ...tabs.filter((tab) => (tab === 'Why' ? run.viewer?.explanation : run.viewer))]
}

/** Until the learner picks a tab, a pass opens on Debrief, a failure on Why, and everything else on Table. */
export function getActiveTab(run: RunState): RunTab {
  if (run.tab && listTabs(run).includes(run.tab)) return run.tab
  if (getDebrief(run)) return 'Debrief'
  const hasFailed = run.outcome.kind !== 'running' && getReport(run)?.verdict !== 'passed'
  return hasFailed || run.viewer?.explanation ? 'Why' : 'Table'
}
