import type { RunEnd, TraceEvent } from './event.ts'
import type { Plan } from './plan.ts'

/** A run, whole: what was planned, what happened, how it ended. Everything shown or judged is computed from this. */
export type Trace = { version: 1; plan: Plan; events: TraceEvent[]; end: RunEnd }

/**
 * A run in real time. `p99` is how many milliseconds late the workbench did things, at the 99th percentile; `max` is
 * the longest that it or a node was kept waiting.
 */
export type TimedTrace = { trace: Trace; lateMs: { p99: number; max: number } }
