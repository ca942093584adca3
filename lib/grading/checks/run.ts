import type { Trace } from '../../simulator/trace/trace.ts'
import { indexTrace, type TraceIndex } from '../../simulator/trace/trace-index.ts'

export type Run = { trace: Trace; index: TraceIndex }

export function toRun(trace: Trace): Run {
  return { trace, index: indexTrace(trace) }
}

/** A run that finishes early because its event queue is empty counts as lasting until its planned end. */
export function runEndTime({ trace: { plan, end } }: Run): number {
  return end.kind === 'finished' ? plan.until : end.at
}
