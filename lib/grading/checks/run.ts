import type { Trace } from '../../simulator/trace/trace.ts'
import type { TraceIndex } from '../../simulator/trace/trace-index.ts'

/** A run and what is worth knowing about it, gathered once from the trace. */
export type Run = { trace: Trace; index: TraceIndex }

/** How long a run was watched: to its planned end, also where nothing was left to happen before. */
export function runEndTime({ trace: { plan, end } }: Run): number {
  return end.kind === 'finished' ? plan.until : end.at
}
