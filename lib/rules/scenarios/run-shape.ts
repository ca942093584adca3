import type { Rng } from '../../simulator/random.ts'
import type { DataStyle } from './data.ts'
import type { FaultModel, Range } from './fault-model.ts'
import type { FaultTiming } from './fault-schedule.ts'
import type { DrawSlots } from './request-slots.ts'
import type { Rollover } from './start-date.ts'

/** What a run's requests test. A set or a store needs this to turn the slots into updates. */
export type LoadPurpose =
  /** So few requests that each can become several conflicting updates. */
  | 'races'
  /** Conflicts among a moderate number of items. */
  | 'conflicts'
  /** Many nodes update one item at the same instant. */
  | 'ties'
  /** Many distinct items wait for a repair. */
  | 'backlog'
  /** Two items get hundreds of updates. */
  | 'hot-items'
  /** Old updates must converge while new ones keep arriving. */
  | 'recovery'
  /** Each slot is one write of its own item, at exactly its time. */
  | 'stream'

export type ShapeSettings = {
  /** Clamped to the model's range. */
  nodes: Range
  /** Drawn on a log scale, up to the model's `maxRequests`. Omit it if `drawSlots` decides the number itself. */
  requests?: Range
  drawSlots: DrawSlots
  purpose: LoadPurpose
  data: DataStyle
  faults: FaultTiming
  /** The wall clock reaches this halfway through the requests. */
  rollover?: Rollover
  /** All nodes start at once. Some bugs, such as two nodes that always find each other busy, need timers that are in phase. */
  isLockstep?: boolean
}

/** One kind of generated run. run-shapes.ts defines them all. */
export type RunShape = (model: FaultModel, rng: Rng) => ShapeSettings
