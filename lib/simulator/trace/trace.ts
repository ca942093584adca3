import type { RunEnd, TraceEvent } from './event.ts'
import type { Plan } from './plan.ts'

/** The complete record of a run. All checks and views are computed from it. */
export type Trace = { version: 1; plan: Plan; events: TraceEvent[]; end: RunEnd }

/**
 * A real-time run and its scheduling lag. `p99` is the workbench's 99th-percentile lag, and `max` is the
 * longest stall of either the workbench or a node.
 */
export type TimedTrace = {
  trace: Trace
  lateMs: { p99: number; max: number }
  /** The largest fraction of an interval that a node spent waiting for a CPU. Not measured for graded runs. */
  starvation?: number
  /** Whether a node failed to reply to the first `init` in time. */
  startupTimedOut?: boolean
}
