import type { NetworkModel } from '../../simulator/model-checker/schedule.ts'
import type { Contract } from '../../simulator/protocol/contract.ts'
import type { Body } from '../../simulator/protocol/message.ts'
import type { Rng } from '../../simulator/random.ts'
import type { PlanDraft } from '../../simulator/trace/plan.ts'
import type { StoreRequestTypes } from '../../simulator/trace/writes.ts'
import type { Finding } from '../checks/finding.ts'
import type { Run } from '../checks/run.ts'

/** All that a task's grader says. It is data and pure functions; running it is the workbench's business. */
export type Grader = {
  contract: Contract
  /** The scenario whose first run is shown after a pass. */
  featuredScenario: string
  /** The type of the client request that brings a new value in, for the cost per write; missing where none does. */
  writeType?: string
  scenarios: Scenario[]
  checks: Check[]
  mistakes: Mistake[]
  /** Programs to see one's own beside. */
  references?: ReferenceSpec
  /** What a search of all schedules tries. */
  schedules?: ScheduleSpace
  /** Scenarios in which one's own store is measured beside the task's solution. */
  benchmark?: StoreBenchmarkSpec
  /** Paragraphs shown after a pass, for a lesson that one can pass without noticing. */
  takeaways?: string[]
  /** What `scale` measures. */
  scaling?: ScalingSpec
  /** The check that the stub fails; missing where it answers an error that says what is not written yet. */
  expectedStubFailure?: string
  /** Where requests hold dates: the request for a run in real time at `dateMs` since the Unix epoch. */
  shiftTimestamps?(request: Body, dateMs: number): Body
}

/** What the task promises of its network, and what clients ask, where every schedule of a small cluster is searched. */
export type ScheduleSpace = {
  /** The scenario that its runs belong to. That has no seeds: its runs are found, not drawn. */
  scenario: string
  network: NetworkModel
  /** Of these the first so many are made as are asked for, each at any node and any time. */
  requests: Body[]
  /** They're made in this order: where they differ only in their values, or one builds on another. */
  inOrder?: boolean
  /** True where the task's checks count messages. */
  countsMessages?: boolean
  /** How many messages on each link the search goes into; see `Setting`. */
  messages: number
  /** A run in which this is asked and nothing goes wrong after `calmAt`, long enough for all checks. */
  plan(nodes: string[], requests: TimedRequest[], calmAt: number): PlanDraft
  /** So long after that all is to be well. */
  settleMs: number
  replyWithinMs: number
}

/** A client's request at a node; each has a client of its own. */
type TimedRequest = { at: number; node: string; body: Body }

/** Runs of a key-value store that differ in how many replicas there are and in what the network does to them. */
export type StoreBenchmarkSpec = {
  requests: StoreRequestTypes
  runs: { scenario: string; replicas: number; fault: string }[]
}

/** Runs with crashes in groups of growing size, for a failure detector and for a program to compare it with. */
export type ScalingSpec = {
  sizes: number[]
  plans(random: Rng, size: number): PlanDraft[]
  /** `program` is a file in the folder `references` of the task's solutions, without its ending. */
  reference: { program: string; title: string; plans: ScalingSpec['plans'] }
  /** For each crash, the ms until the first node suspects it and until all do; Infinity if the run ended before. */
  detections(run: Run): { firstMs: number; allMs: number }[]
}

/** A short run that well-known programs make as well, and what their cost and speed are held against. */
export type ReferenceSpec = {
  plan(random: Rng): PlanDraft
  /** Files in the folder `references` of the task's solutions, without their ending. */
  programs: string[]
  limits: PerformanceLimits[]
}

/** Messages between nodes for each client operation, and milliseconds from a value's first node to its last. */
export type PerformanceLimits = { name: string; perOp: number; medianMs: number; maxMs: number }

export type Scenario = {
  /** Short and unique within the task, such as "ring-of-6"; part of a replay id. */
  name: string
  /** What happens in it, as a sentence for the learner. */
  title: string
  /** How many seeds a grading runs it with. */
  seeds: number
  /** The dice are the scenario's own; the seed is for what is to take turns from one seed to the next. */
  plan(random: Rng, seed: number): PlanDraft
  /** What a run must have exercised to count as evidence; a run in which one does not hold is the harness's own failure. */
  coverageGoals?: CoverageGoal[]
}

/** Something the scenario is meant to bring about, such as "two values are on their way at once". */
export type CoverageGoal = { name: string; isMet(run: Run): boolean }

export type Check = {
  id: string
  /** Its headline, which stands in the task's text as well. */
  name: string
  /** What it enforces, in the words of the task's text, which `loadGrader` brings in. */
  rule?: string
  /** A gold check is worth a star; all others must hold for a program to pass. */
  gold?: boolean
  /** Scenario names it looks at. */
  scenarios: string[]
  /** True when it can also judge a run that was cut off by a cap; others need the whole run. */
  acceptsPartialRuns?: boolean
  /**
   * True where a few milliseconds decide, or what came first. Of a process nobody can tell that, so it is not judged in real
   * time.
   */
  needsExactTiming?: boolean
  /** In real time, how late the machine may run before a right program could fail this check alone. 50 ms if not given. */
  slackMs?: number
  /** False where a smaller run shows nothing: what a load costs is told by that load. Its failing runs stay as they are. */
  shrinkable?: boolean
  /**
   * True for the check of reading itself. In a run in which a node could not be asked what it knows, what the checks
   * after this one would say of values is not true, so they are not judged.
   */
  validatesReads?: boolean
  /** True for what the checks after it build on: in a run in which it fails, they would tell what follows from that. */
  isPrerequisite?: boolean
  /** True for the gold check that a search of all schedules decides, and no single run. */
  usesScheduleSearch?: boolean
  evaluate(run: Run): Finding
}

/** A known wrong program, recognised by what it did. */
export type Mistake = {
  slug: string
  title: string
  /** A sentence from the trace that proves it. Only asked about runs in which a check failed or a cap was passed. */
  evidence(run: Run): string | undefined
  /** Whether a run shows that it's another mistake after all. Asked about every failing run, once one proves this one. */
  isRefutedBy?(run: Run): boolean
  /** True when it is also asked about runs that the program ended itself, by a throw or an endless loop. */
  explainsCrashes?: boolean
  /** True where only exact times show it or tell it from another, so that it isn't named in real time. */
  needsExactTiming?: boolean
  cause: string
  fix: string
  /** Slugs of less specific mistakes that this one explains, left out when both are proved. */
  supersedes?: string[]
}
