import type { Run } from '../../rules/checks/run.ts'

/** The fixed cost of a run, in events. */
const runOverhead = 500

const getCost = ({ trace }: Run) => trace.events.length + runOverhead

/** Limits the reruns of a failure. It counts simulated events instead of seconds, so that the report is deterministic. */
export function createRerunBudget(maxEvents: number, signal: AbortSignal | undefined) {
  let remaining = maxEvents
  return {
    isSpent: () => remaining <= 0 || signal?.aborted === true,
    /** Whether there's enough left for `count` runs as long as this one. */
    covers: (count: number, run: Run) => count * getCost(run) <= remaining,
    /** A slow run, such as a hang, takes far longer than its events suggest, so it spends everything. */
    charge(run: Run, { isSlow }: { isSlow: boolean }): void {
      remaining = isSlow ? 0 : remaining - getCost(run)
    },
  }
}

export type RerunBudget = ReturnType<typeof createRerunBudget>
