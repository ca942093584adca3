import { createTraceReader, type TraceFold } from '../../simulator/trace/incremental.ts'
import type { Trace } from '../../simulator/trace/trace.ts'
import type { TraceIndex } from '../../simulator/trace/trace-index.ts'
import type { Run } from './run.ts'

/** Caches a result per run, because many checks and mistake detectors derive the same data. */
export function memoizePerRun<T, Input extends IndexedTrace = Run>(
  compute: (run: Input) => T,
): (run: Input) => T {
  const cache = new WeakMap<Input, T>()
  return (run) => cache.getOrInsertComputed(run, compute)
}

export type IndexedTrace = Pick<Run, 'trace' | 'index'>

/** Like `memoizePerRun`, but keeps up with a run in progress, whose snapshots all share one index. */
export function memoizeFold<T>(createFold: (run: IndexedTrace) => TraceFold<T>): (run: IndexedTrace) => T {
  const readers = new WeakMap<TraceIndex, (trace: Trace) => T>()
  return (run) => readers.getOrInsertComputed(run.index, () => createTraceReader(createFold(run)))(run.trace)
}
