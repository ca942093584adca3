import { EventEmitter, once } from 'node:events'
import { setImmediate } from 'node:timers/promises'
import type { Trace } from '../../simulator/trace/trace.ts'
import type { TracedRun } from './build-trace.ts'
import type { RunListeners } from './run-with-retry.ts'

export type BatchOptions = {
  /** Whether to skip the plans after this run. By default, they're skipped after an abnormal end. */
  isFatal?: (trace: Trace) => boolean
  /** How many plans to run. It's called after each trace, and can only lower the limit. */
  getRunLimit?: () => number
  /** Awaited just before each call to `onTrace`, while the runners continue. Real-time runners ignore it. */
  beforeTrace?: ((trace: Trace) => Promise<void>) | undefined
  /**
   * Once `isActive` returns true, which it must then keep doing, a run that takes more than `maxWork` is cut short, and
   * `onAbandon` is called in place of `onTrace`. See `RunnerOutput.work`.
   */
  abandonment?: { maxWork: number; isActive(): boolean; onAbandon(index: number): void }
}

type Batch = BatchOptions & {
  size: number
  /** Calls `run` when a runner is free. */
  schedule(run: () => Promise<void>): Promise<void>
  runPlan(index: number, listeners: RunListeners): Promise<TracedRun>
  onTrace(trace: Trace, index: number): void
  /** Ends the batch at once. Nothing is reported afterward. */
  signal: AbortSignal | undefined
  isClosed(): boolean
}

/**
 * About two seconds of CPU time. Beyond this, a run waits until the earlier ones are reported, because they may make it
 * unnecessary. That also keeps two huge traces from growing at once. Only a batch with `abandonment` waits.
 */
export const heavyWork = 150_000

/** A run that is no longer wanted ends at its next checkpoint, which saves killing its runner. */
const checkpointsPerMaxWork = 10

const hasEndedAbnormally = ({ end }: Trace) => end.kind !== 'finished'

/**
 * Runs plans concurrently, and reports them in order. Timing never affects which ones are reported. Runs that started
 * but are no longer wanted may outlast the call.
 */
export async function runInOrder(batch: Batch): Promise<void> {
  const {
    size,
    isFatal = hasEndedAbnormally,
    getRunLimit,
    beforeTrace,
    abandonment,
    signal,
    isClosed,
  } = batch
  const exceedsMaxWork = (work: number) => abandonment !== undefined && work > abandonment.maxWork
  const unreported = new Map<number, TracedRun>()
  const progress = new EventEmitter().setMaxListeners(0)
  let next = 0
  let reported = 0
  let limit = size
  /** Even if the limit stays the same, this wakes the waiting runs, and ends a batch that has reached it. */
  const lowerLimit = (to: number) => {
    limit = Math.min(limit, to)
    progress.emit('progress')
    if (reported >= limit) progress.emit('end')
  }
  const stop = () => lowerLimit(0)

  async function runNext(): Promise<void> {
    if (next >= limit || isClosed()) return
    const index = next++
    const shouldContinue = async (work: number) => {
      const isWanted = () => index < limit && !(exceedsMaxWork(work) && abandonment?.isActive())
      while (work > heavyWork && reported < index && isWanted()) await once(progress, 'progress')
      return isWanted()
    }
    const result = await batch.runPlan(index, {
      checkpoints: abandonment && { everyWork: abandonment.maxWork / checkpointsPerMaxWork, shouldContinue },
      isUnwanted: () => index >= limit,
    })
    unreported.set(index, result)
    // A run beyond `maxWork` may yet be abandoned, and then its end doesn't count.
    if (!exceedsMaxWork(result.work) && isFatal(result.trace)) limit = Math.min(limit, index + 1)
  }

  /** Reports the finished runs in plan order, up to the first one that is still running. */
  async function reportTraces(): Promise<void> {
    while (reported < limit && !isClosed()) {
      const result = unreported.get(reported)
      if (result === undefined) return
      unreported.delete(reported)
      const { trace, work } = result
      if (exceedsMaxWork(work) && abandonment?.isActive()) abandonment.onAbandon(reported++)
      else {
        if (beforeTrace) await beforeTrace(trace)
        if (reported >= limit || isClosed()) return
        batch.onTrace(trace, reported++)
        if (isFatal(trace)) limit = Math.min(limit, reported)
      }
      lowerLimit(getRunLimit?.() ?? limit)
    }
  }

  // Queue the runs up front, so that lower-priority callers can't get in between them.
  const queued = Array.from({ length: size }, () => batch.schedule(runNext))
  let reporting = Promise.resolve()
  async function reportAfter(running: Promise<void>): Promise<void> {
    await running
    // Yield, so that the runner starts its next run while this trace is checked.
    await setImmediate()
    reporting = reporting.then(reportTraces)
    await reporting
  }
  signal?.addEventListener('abort', stop)
  try {
    await Promise.race([Promise.all(queued.map(reportAfter)), once(progress, 'end')])
  } finally {
    signal?.removeEventListener('abort', stop)
    stop()
  }
}
