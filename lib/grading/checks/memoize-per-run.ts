import type { Run } from './run.ts'

/** Caches a result per run, because many checks and mistake detectors derive the same data. */
export function memoizePerRun<T>(compute: (run: Run) => T): (run: Run) => T {
  const cache = new WeakMap<Run, T>()
  return (run) => {
    if (!cache.has(run)) cache.set(run, compute(run))
    return cache.get(run) as T
  }
}
