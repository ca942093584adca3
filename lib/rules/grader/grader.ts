import type { Amount } from '../../course/track/limits.ts'
import type { Contract } from '../../simulator/protocol/contract.ts'
import type { Body, Json, Value } from '../../simulator/protocol/message.ts'
import type { Rng } from '../../simulator/random.ts'
import type { Fault, Latency, Plan, PlanDraft, ReplicaRules, Topology } from '../../simulator/trace/plan.ts'
import type { ReplicaSpec } from '../../simulator/trace/replica-spec.ts'
import type { Finding, PictureKind } from '../checks/finding.ts'
import type { ReplySchemas } from '../checks/requests/replies.ts'
import type { Run } from '../checks/run.ts'
import type { CheckSubject } from '../checks/subjects.ts'
import type { Mistake } from '../mistakes/mistake.ts'
import type { FaultModel } from '../scenarios/fault-model.ts'
import type { LimitRuns } from '../scenarios/limit-runs.ts'
import type { ScenarioRun } from '../scenarios/run-seeds.ts'
import type { Challenge } from './challenge.ts'
import type { DebriefSpec, Example, Problem } from './lesson.ts'

/** Defines how a task is graded, using only data and pure functions. */
export type Grader = {
  contract: Contract
  /** The reply to each request in `contract`. The learner's message types are generated from both. */
  replySchemas: ReplySchemas
  /** What a node's state is, and what it should be. The checks and the table both use it. Without it, there's no table. */
  replicas?: ReplicaSpec
  /** The scenario whose first run is shown after a pass. It runs early, even if it's heavy. */
  featuredScenario: string
  /** Set if the links that a value takes are the task's lesson. Its runs then have a Network tab. */
  teachesTopology?: boolean
  /** The request type that writes a new value, for per-write metrics. */
  writeType?: string
  scenarios: Scenario[]
  /** How to reach each limit. `loadGrader` adds a scenario for those that task.json states. */
  limitRuns?: LimitRuns
  /** A report shows a run that fails the first failed check, and leads with its earliest violation. Ties go to the first. */
  checks: Check[]
  /** Only the first mistake with evidence is reported, so list the most specific ones first. */
  mistakes: Mistake[]
  original?: OriginalExercise
  problem?: Problem
  /** Required if the task has `replicas`. */
  example?: Example
  /** What `table` shows if the task has no cluster of its own, and so no example. */
  plainGossip?: PlainGossip
  debrief?: DebriefSpec
  /** The first one is offered after a pass. */
  challenges?: Challenge[]
  /** Earlier tasks' challenges that this task's design withstands. The debrief replays the learner's attack on one. */
  answers?: { task: string; slug: string }[]
  playground?: PlaygroundSpec
  /** The fault after which a node needn't get a value, although the fault models allow it. `replay` of a plan file uses it. */
  excuseMissingValue?(plan: Plan, node: string, value: Value): Fault | undefined
  /** The ID of the check that the stub should fail. Omit it if the stub replies with a "Not written yet" error. */
  expectedStubFailure?: string
  /**
   * Set by `defineGrader` if no fault model has partitions or loss. A correct program may then count on hearing from every peer
   * in time, which a late start would break. So the graded runs are in lockstep, unless they set `startSpreadMs`.
   */
  isNetworkReliable?: boolean
  /** Set by `toIntegerGrader`. */
  integersOnly?: boolean
  /** Moves a request's timestamps, for a real-time or shrunk run that starts `byMs` later than planned. */
  shiftTimestamps?(request: Body, byMs: number): Body
  /** Makes a plan a possible history again after shrinking removed requests that later ones depend on. */
  repairPlan?(plan: Plan): Plan
}

/** Overrides for `workbench play`, which otherwise derives its cluster from the featured scenario and the contract. */
export type PlaygroundSpec = {
  /** The default cluster size. Defaults to 5. */
  nodes?: number
  /** Defaults to a grid. Ignored if the contract has no `topology` request. */
  topology?(count: number): Topology
  /** Defaults to 100 ms, which is slow enough to watch. */
  latency?: Latency
  /** The request that is offered first and sent as steady traffic. Defaults to `writeType`. */
  mainRequest?: string
  /** Default fields by request type, for fields whose kind in the contract doesn't suggest a useful value. */
  defaults?: { [type: string]: (context: RequestDefaultsContext) => { [field: string]: Json } }
  /** Also offers the main request as a read-modify-write: its `field` comes from a read of the same key at the same node. */
  readBeforeWrite?: { readType: string; field: string }
  /** Setup requests to choose from, such as a store's modes. Choosing one replays the run with it on every node. */
  setups?: Body[]
}

export type RequestDefaultsContext = {
  node: string
  nodes: string[]
  /** A value that no earlier request has used. */
  freshValue: number
  /** A value that was written and not removed, preferably at this node. */
  existingValue: Json
  /** A key that the observer reads. */
  key: string
  /** The node's wall clock in Unix milliseconds, including its skew. */
  clockMs: number
}

/** Push gossip of one value in synchronous rounds. `loss` is the probability that a message is dropped. */
export type PlainGossip = { nodes: number; fanout: number; loss: number }

export type Scenario = {
  /** Short and unique within the task, such as "ring-of-6"; part of a replay id. */
  name: string
  /** A one-sentence description for the learner. */
  title: string
  /** How many runs to grade, each with a different seed. Defaults to 1. */
  seeds?: number
  /** For a run that takes a second or more. It goes after the light runs, and is skipped if they prove the program incorrect. */
  isHeavy?: boolean
  /** Use `rng` for random choices, and `pickInTurn(run.index, cases)` to give each case a run. */
  plan(rng: Rng, run: ScenarioRun): PlanDraft
  /** A run that misses one of these tested too little to count as a pass. Every correct program must meet them. */
  coverageGoals?: CoverageGoal[]
  /** Set by `generatedScenario`. `workbench fuzz` runs these scenarios. */
  faultModel?: FaultModel
  /** Set for a limit run. `withAmount` gives its `plan` for a smaller amount. */
  limit?: Amount & { withAmount(amount: number): Scenario['plan'] }
}

/** A situation that the scenario must exercise, such as "two values are in flight at once". */
export type CoverageGoal = { name: string; isMet(run: Run): boolean }

/** When a check applies, and how its failures may be treated. Most checks need none of these. */
export type CheckMode =
  /** Limits what nodes send, or its latency. A program that fails only such checks is correct, but over budget. */
  | 'traffic'
  /** A traffic rule that isn't a budget for ordinary runs, so it also judges the limit runs. */
  | 'at-limits'
  /**
   * Also judges runs that a resource cap stopped early. Use it for rules that a prefix of a run can break.
   * No prefix of a correct run may break it, even one that ends inside a handler. `ALL_PROGRAMS=1 npm run examples` tests that.
   */
  | 'partial-runs'
  /** The rule only makes sense under the full workload, as with a cost budget or a script. */
  | 'no-shrink'
  /** Skips the check in real time, where exact times and event order can't be observed. */
  | 'exact-timing'
  /** In real time, the check tolerates 250 ms of scheduling lag instead of 50 ms. */
  | 'loose-timing'
  /** Looks for values anywhere in a message, so it skips generated runs with a value, such as 0, that could be a counter. */
  | 'searches-messages'
  /** Tests value types. Stdin/stdout nodes receive only integers, so for them it counts only if it's the only failure. */
  | 'string-values'
  /** Counts the bytes of long strings, so it's skipped for stdin/stdout nodes. */
  | 'long-strings'
  /** The rule against message storms, which `defineGrader` adds. It leads a report, because a storm breaks other rules too. */
  | 'storm'

export type Check = {
  /** Set if the check was written for its `scenarios`, so that it counts in real time only if they ran. */
  namesScenarios?: boolean
  /** Entries with the same ID and name are parts of one requirement, and are reported as one check. */
  id: string
  /** Must match the check's name in the task description. */
  name: string
  /** The requirement in a sentence or two. Unless it's set here, `loadGrader` takes it from the task description. */
  rule?: string
  /** A star is optional. All other checks are required. */
  isStar?: boolean
  /** The names of the scenarios that it applies to. */
  scenarios: string[]
  modes: CheckMode[]
  /** Set if the rule is to converge this soon after the last write or fault. It then also judges a run that was stopped later. */
  deadlineMs?: number
  /** When the rule requires replicas to be correct, besides `deadlineMs`. `defineGrader` adds both to the plans that the check judges. */
  expects?: ReplicaRules | ((plan: PlanDraft) => ReplicaRules)
  /** How a failure is drawn. By default, it's a tally if the violation has `counted` messages, and otherwise a sequence. */
  picture?: PictureKind
  /** A run without this doesn't count, unless it breaks the rule. `check` and `star` require it. */
  judges?: CheckSubject
  evaluate(run: Run): Finding
}

/** The Maelstrom exercise that a task is based on. A node that solves it may still fail the task. */
export type OriginalExercise = {
  /** A noun phrase, such as "Fly.io's exercise 3b". */
  name: string
  /** The options for `maelstrom test`, without `--bin`, from https://fly.io/dist-sys or Maelstrom's guide. */
  test: {
    workload: string
    nodeCount?: number
    timeLimit: number
    rate: number
    latency?: number
    nemesis?: string
  }
}
