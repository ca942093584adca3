import type { Latency } from '../../simulator/trace/plan.ts'

/** Both bounds are inclusive. */
export type Range = { min: number; max: number }

/**
 * The faults that a task's description says a program must tolerate. Omit a field to rule that fault out. Durations are in simulated ms, and are
 * drawn on a log scale, so `min` must be positive.
 */
export type FaultModel = {
  nodes: Range
  /** Gives the first wide run of each grading `nodes.max` nodes. Set it if no other scenario reaches the task's limit. */
  reachesMaxNodes?: boolean
  /** Makes every other deep run a hot one, so that 20 runs always include one. For tasks whose writes replace each other. */
  hasHotKeys?: boolean
  /** Half of the runs replace a range with one constant from it, so that a burst arrives in a single millisecond. */
  latency: Latency
  /** The most request slots in one run. Defaults to 600. */
  maxRequests?: number
  /**
   * The convergence deadline, if later writes don't extend it. Steady runs then keep writing until it has passed. Omit it if
   * the task's deadline starts at the last write.
   */
  valueDeadlineMs?: number
  /** The earliest request. Defaults to 20 ms. */
  requestsFromMs?: number
  /** When the first phase may start. Leave time for any setup requests. */
  startMs: Range
  /** The maximum number of phases. Each phase has at most one partition, pause or crash. Defaults to 4. */
  maxPhases?: number
  /** The fault-free time between phases. Without it, half of the phases follow each other immediately, and some wait up to a minute. */
  gapMs?: Range
  partitions?: { durationMs: Range; oneWay?: boolean }
  pauses?: { durationMs: Range }
  /** Without `downMs`, a crashed node never restarts. */
  crashes?: { maxCount: number; downMs?: Range }
  /** The highest probability of losing a message. Loss stops by the end of the last phase. */
  loss?: number
  duplicate?: number
  reorder?: { probability: number; maxDelayMs: number }
  /** Clock offsets are drawn uniformly from this range. Several nodes may share one. */
  clockSkewMs?: Range
  /** How far one node's clock jumps, once per run. Drawn uniformly; a negative step is a jump back. */
  clockStepMs?: Range
}
