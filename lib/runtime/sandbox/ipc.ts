import type { PlanExtension } from '../../simulator/cluster/plan-scheduler.ts'
import type { RunEnd } from '../../simulator/trace/event.ts'
import type { Plan, ResourceCaps } from '../../simulator/trace/plan.ts'
import type { LogCut } from '../../simulator/trace/trace.ts'
import type { Executable } from '../program/bundle.ts'
import type { GoEndState, ProbedCall } from '../program/probe-api.ts'
import type { Environment } from '../realm/bridge.ts'
import type { BodyBlock } from './body-blocks.ts'
import type { PackedEvents } from './event-packing.ts'

/** How a sandbox runs every program. */
export type ProgramSettings = {
  /** Stdin/stdout programs can read it, so omit it for untrusted code. */
  env?: Environment
  /** Gives each incarnation its own realm, because untrusted code can share state and then hide the evidence. */
  isolatesNodes?: boolean
}

/** Parent to runner, one JSON line each. `program` must come first. */
export type RunnerCommand =
  | ({ kind: 'program'; program: Executable } & ProgramSettings)
  /** With `isLive`, a run that finishes stays open until the next run, so that `extend` can continue it. */
  | {
      kind: 'run'
      plan: Plan
      watch?: WatchMode
      isInstrumented?: boolean
      /** See `RecordedCode.from`. */
      recordsFrom?: number | undefined
      isLive?: boolean
      /** Large bodies are compressed once the nodes have sent this many bytes. */
      compressAfterBytes?: number | undefined
      /** The runner sends `at-cap` instead of ending the run. */
      asksAtCap?: boolean
      /** The runner sends `checkpoint` each time that the run has done this much more work. */
      checkpointWork?: number | undefined
    }
  | { kind: 'extend'; extension: PlanExtension }

/** Answers have their own pipe, which the runner can read in the middle of a run. */
export const answerFd = 3

/** To `at-cap`, the caps to continue with, and to `checkpoint`, true. False ends the run. */
export type RunnerAnswer = ResourceCaps | boolean

/** Diagnostic modes. Both report every call, and `memory` also locates excessive buffer allocations. */
export type WatchMode = 'calls' | 'memory'

/** Runner to parent, one JSON line each. */
export type RunnerMessage =
  | { kind: 'ready' }
  /** Sent between calls after 100 ms without another message. */
  | { kind: 'heartbeat' }
  /** `work` is the run's total so far; see `RunnerOutput`. */
  | { kind: 'events'; events: PackedEvents; blocks?: BodyBlock[]; work: number }
  /** The run would end like this. The runner blocks until it gets a `RunnerAnswer`. */
  | { kind: 'at-cap'; end: RunEnd }
  /** The runner blocks for a `RunnerAnswer` here too. */
  | { kind: 'checkpoint' }
  | { kind: 'log-cut'; cut: LogCut }
  /** Watch mode only: sent before each call. */
  | { kind: 'call'; call: RunnerCall }
  /** Watch mode only: a line that the running call logged, in case it never returns. This doesn't count as progress. */
  | ({ kind: 'call-log' } & CallLog)
  /** Watch mode only: the location of an excessive allocation or an infinite promise loop. */
  | { kind: 'stack'; stack: string }
  /** Instrumented programs only: what their code did, or that the recording has exceeded its limits. */
  | { kind: 'code'; calls: ProbedCall[] }
  | { kind: 'code-too-large' }
  | { kind: 'go-end'; state: GoEndState }
  /** The run is starting over, so the parent must discard its events. */
  | { kind: 'restart' }
  /** The run's result. The program may still be executing. */
  | { kind: 'end'; end: RunEnd }
  /** `isOverBufferLimit` also counts buffers that haven't been garbage collected yet. */
  | { kind: 'done'; isOverBufferLimit: boolean; rejection?: UnhandledRejection | undefined }
  | { kind: 'internal-error'; detail: string }

/** One call into the program. `during` names the handler or timer, and `at` is in simulated ms. */
export type RunnerCall = { node: string; during: string; at: number }

/** `frame` is the caller's position in the bundle, or empty. */
export type CallLog = { text: string; frame: string }

/** In an instrumented run, `call` is the index of the call that rejected the promise. */
export type UnhandledRejection = { node: string; error: string; stack: string; call?: number | undefined }
