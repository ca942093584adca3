import type { CheckResult, Report } from '../../../grading/grade/report.ts'
import type { CodeRecording } from '../../../runtime/sandbox/recording/code-recording.ts'
import type { Trace } from '../../../simulator/trace/trace.ts'
import type { RunViewerState } from '../../viewer/state.ts'

export const runTabs = ['Why', 'Table', 'Network', 'Messages', 'Code', 'Logs', 'Checks'] as const
export type RunTab = (typeof runTabs)[number]

/** From this width, Why stays on the left and the other tabs share the right. */
export const minSplitColumns = 120

/** The progress and result of grading, and the run on display. */
export type RunState = {
  task: string
  /** Real time of the last tick, in ms. */
  now: number
  checks: Pick<CheckResult, 'id' | 'name' | 'required'>[]
  /** 0 until the program is built, and for a saved result. */
  plannedRuns: number
  completed: CompletedRun[]
  /** The smallest counterexample so far, or the report's featured run. */
  smallest?: { trace: Trace; check: CheckResult | undefined } | undefined
  outcome: RunScreenOutcome
  viewer?: RunViewerState | undefined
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
  tableMode: 'nodes' | 'rounds'
  overlay?: { kind: 'details' } | { kind: 'solution'; sources: SolutionSources } | undefined
}

export type CodeRecordingState = CodeRecording | { kind: 'loading' } | { kind: 'error'; message: string }

export type SolutionSources = { own: string; model: string }

export type CompletedRun = {
  scenario: string
  seed: number
  failed: CheckResult[]
  crashed: boolean
  /** Passing traces are discarded once they use too much memory. */
  trace: Trace | undefined
}

type RunScreenOutcome =
  | { kind: 'running' }
  | { kind: 'graded'; report: Report }
  | { kind: 'stopped' }
  | { kind: 'error'; message: string; isInternal: boolean }

export function getReport(run: RunState | undefined): Report | undefined {
  return run?.outcome.kind === 'graded' ? run.outcome.report : undefined
}

/** Until the learner picks a tab, failures open on Why and everything else on Table. */
export function getActiveTab(run: RunState): RunTab {
  const hasFailed = run.outcome.kind !== 'running' && getReport(run)?.verdict !== 'passed'
  return run.tab ?? (hasFailed || run.viewer?.explanation ? 'Why' : 'Table')
}
