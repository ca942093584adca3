import type { Task } from '../../../course/track/task.ts'
import type { ChallengeVerdict } from '../../../playground/challenges/judge.ts'
import type { PreparedChallenge } from '../../../playground/challenges/prepare.ts'
import type { ProgramListing } from '../../../render/print/program-listing.ts'
import type { Run } from '../../../rules/checks/run.ts'
import type { Grader } from '../../../rules/grader/grader.ts'
import type { Bundle } from '../../../runtime/program/bundle.ts'
import type { CodeRecording } from '../../../runtime/program/code-recording.ts'
import type { LiveRun } from '../../../runtime/sandbox/live-run.ts'
import type { Plan } from '../../../simulator/trace/plan.ts'
import type { Trace } from '../../../simulator/trace/trace.ts'
import type { WhyState } from './why-state.ts'

export type PlaygroundServices = {
  /** Sets up the learner's program, with a new cluster or else at a point in a graded run. */
  load(task: Task, run?: { plan: Plan; at: number }): Promise<PlaygroundSetup>
  build(file: string): Promise<{ run: LiveRun } | { error: PlaygroundError }>
  /** Runs a program that is already built. */
  start(bundle: Bundle): LiveRun
  /** Writes the plan to a new file. */
  save(playground: { task: Task; plan: Plan; file: string; isReference: boolean }): Promise<SavedFile>
  /** Searches for a solution first, which can take a few seconds. Rejects soon after the request's signal aborts. */
  loadChallenge(task: Task, request: ChallengeRequest): Promise<PlaygroundSetup>
  /** Runs a whole plan, apart from any live run. */
  simulate(bundle: Bundle, plan: Plan): Promise<Trace>
  /** Reruns an attack with instrumentation, to get the code for its explanation. */
  recordAttack(bundle: Bundle, trace: Trace): Promise<CodeRecording>
  /** Saves the winning plan too, for a later task to face. */
  recordWin(task: Task, challenge: ChallengeState, plan: Plan): void
}

/** Defaults to the task's first challenge, on the learner's program if it has passed, and otherwise on our solution. */
export type ChallengeRequest = {
  slug?: string | undefined
  ownFile?: string | undefined
  isReference?: boolean
  signal: AbortSignal
}

export type PlaygroundError = { message: string; line?: number | undefined }

export type PlaygroundSetup = {
  task: Task
  grader: Grader
  plan: Plan
  /** The clock, in simulated ms. */
  at: number
  /** Undefined outside a workspace. */
  ownFile: string | undefined
  referenceFile: string
  isReference: boolean
  /** Whether `ownFile` is untouched, in which case the playground offers the reference solution. */
  isStub: boolean
  isPlaying: boolean
  hasTraffic: boolean
  challenge?: ChallengeState | undefined
}

export type ChallengeState = PreparedChallenge & {
  /** The learner's program, for the task's other challenges. */
  ownFile: string | undefined
  /** Set for one of our programs, if the learner may read it. */
  listing: ProgramListing | undefined
  /** The slugs of the task's solved challenges. */
  solved: string[]
  /** The learner has asked for a verdict, so the clock stops there. */
  isJudging: boolean
  /** The plan started as our solution, so a win doesn't count. */
  isDemo: boolean
  /** The `getActionsKey` of actions that win if the cluster is left to recover. That win is already recorded. */
  winningActions?: string | undefined
  /** The verdict on the current actions, the time at which it was due, the run so far, and why it's a win. */
  result?: { at: number; verdict: ChallengeVerdict; run: Run; why: WhyState | undefined } | undefined
}

/** `file` is relative to the working directory. */
export type SavedFile = { file: string; command: string }
