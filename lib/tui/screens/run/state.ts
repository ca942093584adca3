import type { ProblemProgram } from '../../../grading/lesson/run-problem.ts'
import { hasNetworkPicture } from '../../../render/pictures/network/picture.ts'
import { listLogs } from '../../../render/viewer/logs.ts'
import type { RunPreview } from '../../../render/viewer/preview.ts'
import { hasTable, type TableMode } from '../../../render/viewer/table-view.ts'
import type { RunViewerState } from '../../../render/viewer/viewer-state.ts'
import type { EarlyVerdict, GradingStage } from '../../../report/grade-event.ts'
import type { CheckResult, Report, RunOutcome } from '../../../report/report.ts'
import { type CompilerFindings, type NameSlip, selectNameSlip } from '../../../report/slip.ts'
import type { Debrief } from '../../../rules/grader/lesson.ts'
import type { Trace } from '../../../simulator/trace/trace.ts'
import type { ExampleState } from '../../kit/store/example-state.ts'
import type { WhyState } from '../../kit/store/why-state.ts'

export type RunTab = 'Debrief' | 'Why' | 'Table' | 'Checks' | 'Network' | 'Logs'

/** The progress and result of grading, and the runs that it can show. `getDisplay` says which one is on display. */
export type RunState = {
  task: string
  /** The real time that the screen has been moving for, which turns the spinner. */
  animatedMs: number

  // What grading has reported.
  checks: Pick<CheckResult, 'id' | 'name' | 'required'>[]
  /** 0 until the program is built, and for a saved result. */
  plannedRuns: number
  /** A stub fails only because it isn't written yet, so its runs aren't shown. */
  isStub?: true | undefined
  /** Known while `outcome` is still `running`, along with the work that remains. */
  earlyVerdict?: EarlyVerdict
  stage?: GradingStage | undefined
  outcome: RunScreenOutcome
  compilerFindings?: CompilerFindings

  // Stored runs. One is drawn only after it's copied to `preview` or `viewer`.
  completed: CompletedRun[]
  /** The smallest counterexample so far, or the report's featured run. */
  smallest?: { trace: Trace; check: CheckResult | undefined } | undefined
  /** A large featured run. It replaces `viewer` once the learner leaves the debrief, which doesn't show a run. */
  deferredRun?: Trace | undefined
  /** The failure that was on display when grading started. Its run is repeated first. */
  previous: RunViewerState | undefined
  /** That run, repeated with the edited program. */
  rerun?: RunViewerState | undefined

  /** The run that plays until grading ends, or the learner presses a key. */
  preview?: RunPreview | undefined
  previewed: Pick<CompletedRun, 'scenario' | 'seed'>[]
  isPreviewSkipped: boolean

  /** The graded run that the tabs show. */
  viewer?: RunViewerState | undefined
  /** Set once the learner uses the viewer, so that new results don't replace it. */
  isPinned: boolean
  /** The explanation of the viewer's failure. */
  why?: WhyState | undefined

  /** The task's example, after a pass. It has no result until Table opens, and is removed if it can't be played. */
  example?: ExampleState | undefined

  /** Undefined until the learner picks a tab. */
  tab?: RunTab | undefined
  tableSource: 'example' | 'viewer'
  tableMode: TableMode
  overlay?: 'details' | undefined
}

export type LastGradingResult = { report: Report; featuredRun?: Trace | undefined }

export type CompletedRun = {
  scenario: string
  seed: number
  failed: CheckResult[]
  /** The IDs of the checks that held. */
  held: string[]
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

export function getNameSlip(run: RunState): NameSlip | undefined {
  const report = getReport(run)
  return report && selectNameSlip(report, run.compilerFindings)
}

export function getDebrief(run: RunState | undefined): Debrief | undefined {
  return getReport(run)?.debrief
}

export function isProblemRun(run: RunState | undefined): boolean {
  return run?.outcome.kind === 'problem'
}

/** After a pass, Why appears only to explain a missed star. A problem's run is ours, so it has no checks or logs. */
export function listTabs(run: RunState): RunTab[] {
  const { viewer } = run
  const isOwn = !isProblemRun(run)
  const tabs: Record<RunTab, unknown> = {
    Debrief: getDebrief(run),
    Why: !getDebrief(run) || viewer?.focus,
    Table: viewer && hasTable(viewer),
    Checks: isOwn && viewer,
    Network: viewer && hasNetworkPicture(viewer),
    Logs: isOwn && viewer && listLogs(viewer.network).length > 0,
  }
  return (Object.keys(tabs) as RunTab[]).filter((tab) => tabs[tab])
}

export function listPlaybackTabs(run: RunState): RunTab[] {
  return listTabs(run).filter((tab) => tab === 'Table' || tab === 'Network')
}

/** Until the learner picks a tab, a pass opens on Debrief, a failure on Why, and everything else on Table. */
export function getActiveTab(run: RunState): RunTab {
  if (run.tab && listTabs(run).includes(run.tab)) return run.tab
  if (getDebrief(run)) return 'Debrief'
  const hasFailed = run.outcome.kind !== 'running' && getReport(run)?.verdict !== 'passed'
  if (hasFailed || run.viewer?.focus) return 'Why'
  return listTabs(run).includes('Table') ? 'Table' : 'Why'
}
