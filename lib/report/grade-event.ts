import type { Trace } from '../simulator/trace/trace.ts'
import type { CheckResult, Report, RunOutcome } from './report.ts'

/** The part of a report that the runs decide. The stars, the counterexample and the debrief come later. */
export type EarlyVerdict = Pick<
  Report,
  'verdict' | 'isStub' | 'passedWith' | 'language' | 'overBudget' | 'isStorm'
>

export type GradingStage = 'building' | 'checking-races' | 'debriefing'

/** Progress events, listed in the order in which grading emits them. */
export type GradeEvent =
  /** Emitted again after the `building` stage. */
  | {
      kind: 'planned'
      checks: { id: string; name: string; required: boolean }[]
      runs: number
      isStub?: true
    }
  /** The result of `GradeOptions.rerunPlan`. `id` is its replay ID. */
  | { kind: 'rerun'; id: string; trace: Trace; outcome: RunOutcome; failed: CheckResult[] }
  /** A slow run has sent this many messages by `at`, and lasts until `until`, in simulated ms. Runs may interleave. */
  | { kind: 'traffic'; scenario: string; messages: number; at: number; until: number }
  /** A real-time run failed, perhaps by bad luck, and starts again. */
  | { kind: 'repeating'; scenario: string; runNumber: number; maxRuns: number }
  /** One per run that isn't abandoned, in plan order. `failed` and the IDs in `held` cover only this run, and include stars. */
  | {
      kind: 'run'
      done: number
      runs: number
      trace: Trace
      outcome: RunOutcome
      failed: CheckResult[]
      held: string[]
    }
  /** Emitted once, as soon as the required checks are decided. The report has the same values. */
  | ({ kind: 'verdict' } & EarlyVerdict)
  /** Emitted when shrinking starts, and then for each smaller counterexample. */
  | { kind: 'shrinking'; trace: Trace; failed: CheckResult }
  /** Slow work has started. The build and the race check come before the verdict. */
  | { kind: 'stage'; stage: GradingStage }
  | { kind: 'done'; report: Report; featuredRun?: Trace | undefined }
