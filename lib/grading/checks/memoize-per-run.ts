import type { Run } from './run.ts'

/** The function, with its answer kept for each run: many checks and mistakes ask the same of one run. */
export function memoizePerRun<T>(gather: (run: Run) => T): (run: Run) => T {
  const known = new WeakMap<Run, { answer: T }>()
  return (run) => {
    const kept = known.get(run) ?? { answer: gather(run) }
    known.set(run, kept)
    return kept.answer
  }
}
