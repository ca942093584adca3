import type { Message } from '../protocol/message.ts'
import type { RunEnd, TraceEvent } from './event.ts'
import type { Plan } from './plan.ts'

/** The complete record of a run. All checks and views are computed from it. */
export type Trace = {
  version: 1
  plan: Plan
  events: TraceEvent[]
  end: RunEnd
  /** Set if the program logged more than the run kept. */
  logCut?: LogCut
  /** Only for a failed real-time run: messages that each cause the next, without end. Empty if none were found. */
  messageLoop?: RepeatedMessage[]
  /** Only in real time: a node's first stack trace on stderr, unless `end` quotes it. */
  stackTrace?: LoggedStackTrace
}

/** When the first line was discarded. `limit` counts the lines of the whole run, or those of one node's `console`. */
export type LogCut = { at: number; limit: number; scope: 'run' | 'node' }

/** `count` is the number of copies in the run. */
export type RepeatedMessage = Message & { count: number }

/** `lines` has the error's message and its innermost frame. */
export type LoggedStackTrace = { node: string; lines: readonly string[] }

/**
 * A real-time run and its scheduling lag. `p99` is the workbench's 99th-percentile lag, and `max` is the
 * longest stall of either the workbench or a node.
 */
export type TimedTrace = {
  trace: Trace
  lateMs: { p99: number; max: number }
  /** The longest that the workbench's own reads delayed a node's messages. */
  pollDelayMs?: number
  /** Whether some messages were delivered with no read between them, so that an effect may have the wrong cause. */
  skippedPolls?: boolean
  /** The largest fraction of an interval that a node spent waiting for a CPU. A graded run has it only if startup failed. */
  starvation?: number
  /** Whether a node failed to reply to the first `init` in time. */
  startupTimedOut?: boolean
}
