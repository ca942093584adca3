import type { Trace } from '../../simulator/trace/trace.ts'
import type { CheckResult, Report } from './report.ts'

/**
 * What a grading tells while it goes on, for a screen to show: once what is `planned`; what became of the run that was
 * asked for `again`, if one was; each `run` as it is over, in the
 * order they were planned; how the `shrinking` goes, if a check failed; and at the end exactly one `done`.
 */
export type GradeEvent =
  | { kind: 'planned'; checks: { id: string; name: string; required: boolean }[]; runs: number }
  /**
   * The run that somebody saw before, with the program as it is now, and the checks that it fails. It comes before all
   * others, and is none of them. `id` is what `workbench replay` takes.
   */
  | { kind: 'again'; id: string; trace: Trace; failed: CheckResult[] }
  /** `failed` has the checks that this run failed, gold ones too, told as the report would if no other run failed them. */
  | { kind: 'run'; done: number; runs: number; trace: Trace; failed: CheckResult[] }
  /**
   * The run that shows the first failure is being made smaller. Told as that begins, and then of each smaller run that
   * fails the same check: `failed` says what it shows, its `size`, and the size that it had at first (`shrunkFrom`).
   */
  | { kind: 'shrinking'; trace: Trace; failed: CheckResult }
  | { kind: 'done'; report: Report; featuredRun?: Trace | undefined }
