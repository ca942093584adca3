import type { Value } from '../../simulator/protocol/message.ts'
import type { RunSize } from '../../simulator/trace/plan.ts'
import type { Step } from '../checks/steps.ts'

/** What a grading found, whole: the one object behind the screen, `--json`, JUnit, TAP and HTML. */
export type Report = {
  /** Task number, such as "1.1". */
  task: string
  slug: string
  /** The graded file, as an absolute path. */
  file: string
  /** Tells whether the file still is the program that was graded (`hashBundle` in `lib/runtime/sandbox/bundle.ts`). */
  programHash: string
  verdict: Verdict
  /** What ended the program, as one sentence naming file and line; empty for "passed" and "violated". */
  problem: string
  /** The line of `file` that the problem is at, and those around it, when there is one to point at. */
  line?: number
  frame?: string
  /** The run that the program ended, the id to run it again by, and what was special in it, in sentences. */
  endedIn?: { scenario: string; seed: number; replay?: string; circumstances: string[] }
  stars: number
  /** Present after a pass where `workbench explore` can go on from here. */
  explorable?: true
  /** 0 where it is left out, so that reports of the same program are the same. */
  durationMs: number
  /** Present where the program ran by itself, as time passes: in how many of the task's scenarios. No run can be replayed. */
  realTime?: { scenarios: number; of: number }
  /** In the order they were declared. */
  checks: CheckResult[]
  mistakes: Diagnosis[]
  metrics: { [name: string]: number }
  /** The run that the metrics are of; absent when none came to its end. */
  measured?: { scenario: string; seed: number }
  /** The grader's, after a pass. */
  takeaways?: string[]
}

export type Verdict =
  | 'passed'
  | 'violated'
  | 'build-error'
  | 'threw'
  | 'stuck'
  | 'out-of-memory'
  | 'budget-exceeded'

export type CheckResult = {
  id: string
  name: string
  status: 'passed' | 'failed' | 'skipped'
  /** False for a gold check: it earns a star and never fails the task. */
  required: boolean
  /** What a failed check enforces, in the words of the task's text. */
  rule?: string
  /** What went wrong, where and when, in full sentences; for a passed check, what was measured. */
  message: string
  /** The causal chain behind a failure, a sentence a step; empty otherwise. */
  chain: string[]
  /** On a failed check, these come from its `Violation`. */
  reason?: string | undefined
  value?: Value | undefined
  steps?: Step[]
  /** The failing run (the smallest that failed), absent on a passed check. */
  scenario?: string
  seed?: number
  /** What was left out of the failing run to make it smaller, when it was. */
  shrunkFrom?: RunSize
  size?: RunSize
  /** What `workbench replay` takes. */
  replay?: string
  /** Simulated milliseconds of the first moment it was wrong. */
  at?: number
}

/** A known mistake that the trace proves. */
export type Diagnosis = {
  slug: string
  title: string
  evidence: string
  cause: string
  fix: string
  /** The run that the evidence is from: not always one that a check shows. */
  scenario: string
  seed: number
  size: RunSize
}
