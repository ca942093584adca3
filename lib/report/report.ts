import type { PictureKind } from '../rules/checks/finding.ts'
import type { Step } from '../rules/checks/steps.ts'
import type { Debrief } from '../rules/grader/lesson.ts'
import type { ExerciseDifferences } from '../rules/original-exercise/exercise.ts'
import type { UnsupportedFault } from '../runtime/process/unsupported-faults.ts'
import type { Value } from '../simulator/protocol/message.ts'
import type { RunSize } from '../simulator/trace/plan.ts'
import type { Explanation } from './explanation.ts'

/** The result of grading one program. The terminal, `--json`, JUnit and HTML output all derive from it. */
export type Report = {
  /** Task number, such as "1.1". */
  task: string
  slug: string
  /** Absolute path of the graded file. */
  file: string
  /** Detects whether the program has changed since it was graded; see `hashBundle`. */
  programHash: string
  verdict: Verdict
  /** The build error or fatal error, with its location, or the limit that left no verdict. Empty for "passed" and "violated". */
  fatalError: string
  /** The error's line number in `file`, the code on that line, and a code frame around it. */
  line?: number
  sourceLine?: string | undefined
  frame?: string
  /** The run with the fatal error. `circumstances` comes from `describeExitContext`. */
  endedIn?: { scenario: string; seed: number; replay?: string; circumstances: string[] }
  /** Set if the fatal error is a limit of the sandbox, so that the program may be correct. */
  isUnsupported?: true
  stars: number
  /** Set if only one run was graded, so that a pass says nothing about the task. */
  isReplay?: true
  /** Set if the file is the unedited stub, so that its failures mean only that the task isn't started. */
  isStub?: true
  /** Set for a stub if the learner has passed the task in another language, with this Go file or `--bin` command. */
  passedWith?: string
  /** 0 if timing was omitted to keep the report reproducible. */
  durationMs: number
  /** Set for real-time grading: how many of the task's scenarios ran. These runs can't be replayed. */
  realTime?: { scenarios: number; of: number; uninjectedFaults: UninjectedFaults }
  /** In declaration order. */
  checks: CheckResult[]
  /** At most one: the likely cause of the fatal error or, without one, of the first failed check. */
  mistakes: Diagnosis[]
  /** Explains the first failed check, unless there's a fatal error. */
  explanation?: Explanation
  /** Set for a stdin/stdout node whose first failure breaks a rule that the original Maelstrom exercise doesn't have. */
  differences?: ExerciseDifferences
  /** Set if only traffic rules failed. `isCorrect` means that every other required check held in every run that a pass takes. */
  overBudget?: { isCorrect: boolean }
  /** Observations that don't affect the verdict. */
  notes?: {
    id:
      | 'endless-retries'
      | 'reply-loop'
      | 'stopped-run'
      | 'skipped-runs'
      | 'unfair-runs'
      | 'fewer-runs'
      | 'unreached-limits'
    message: string
  }[]
  /** Set if the schedule search ran and found no counterexample. */
  search?: SearchCoverage
  metrics: { [name: string]: number }
  /** The run that `metrics` describes. */
  measured?: { scenario: string; seed: number }
  /** Set after a pass, if the caller asked for one. */
  debrief?: Debrief
}

/** How far the schedule search got. Only an exhaustive search proves anything, and only within its bounds. */
export type SearchCoverage =
  | {
      kind: 'exhaustive'
      schedules: number
      nodes: number
      values: number
      faults: number
      messagesPerLink: number
    }
  | { kind: 'too-many-schedules' }
  /** One schedule hit a limit before any check had failed. */
  | { kind: 'too-heavy' }
  /** The search hung, ran out of memory or met an unhandled rejection, in an unknown schedule. */
  | { kind: 'crashed'; detail: string }

/** Faults that a task or `--nemesis` calls for, but that can't be injected into real processes on this platform. */
export type UninjectedFaults = UnsupportedFault[]

export type Verdict =
  | 'passed'
  | 'violated'
  | 'build-error'
  | 'threw'
  | 'stuck'
  | 'out-of-memory'
  | 'budget-exceeded'
  /** No required check failed, but a run was too heavy to finish. */
  | 'inconclusive'

/** What one run says about a program. */
export type RunOutcome =
  | 'holds'
  /** Heavy traffic stopped the run before any required check had failed. */
  | 'inconclusive'
  /** Traffic rules failed, but no other required check did. */
  | 'over-budget'
  | 'incorrect'
  /** The program crashed, hung or caused a storm. */
  | 'fatal'

export type CheckResult = {
  id: string
  name: string
  status: 'passed' | 'failed' | 'skipped'
  /** False for a star, which never fails the task. */
  required: boolean
  /** Set on a skipped check that never applies to this kind of program, and so doesn't prevent a pass. */
  notApplicable?: true
  /** The rule that a failed check enforces, quoted from the task description. */
  rule?: string
  message: string
  /** From a failed check's `Violation`. */
  reason?: string | undefined
  value?: Value | undefined
  nodes?: string[] | undefined
  replyField?: string | undefined
  winners?: Value[] | undefined
  steps?: Step[]
  /** From a failed check's definition. */
  picture?: PictureKind
  /** Set if the failed check is a traffic rule. A rule that counts something has both numbers. */
  traffic?: { measured?: number; limit?: number }
  /** The smallest failing run. */
  scenario?: string
  seed?: number
  /** The run's size before shrinking, if it was shrunk. */
  shrunkFrom?: RunSize
  /** Set if a limit run failed. Durations are in seconds. */
  threshold?: { quantity: string; failsWith: number; passesWith?: number | undefined }
  size?: RunSize
  /** The ID to pass to `workbench replay`. */
  replay?: string
  /** When the run first broke the rule, in simulated ms. */
  at?: number
}

/** A known mistake that was detected in a trace. */
export type Diagnosis = {
  slug: string
  title: string
  /** What was observed, and the trace events that show it. */
  evidence: string
  eventIds?: number[]
  cause: string
  fix: string
  /** The ID of the failed check that it explains. Absent if it explains a fatal error. */
  check?: string
  /** The run of that failure. */
  scenario: string
  seed: number
  size: RunSize
}

/** The failure that every view leads with, and that `explanation` is about. There's none after a fatal error. */
export function findLeadingCheck(report: Report): CheckResult | undefined {
  const failed = report.fatalError === '' ? failedChecks(report) : []
  return failed.find(({ name }) => name === report.explanation?.title) ?? failed[0]
}

/** Excludes stars, which can't fail a task. Traffic rules come last, because correctness matters more. */
export function failedChecks({ checks }: Pick<Report, 'checks'>): CheckResult[] {
  const failed = checks.filter(({ required, status }) => required && status === 'failed')
  return [...failed.filter(({ traffic }) => !traffic), ...failed.filter(({ traffic }) => traffic)]
}
