import type { Micros } from '../cluster/event-queue.ts'
import type { Message } from '../protocol/message.ts'

export type ActorInput =
  | { kind: 'start' }
  | { kind: 'message'; message: Message }
  | { kind: 'timer'; timer: number }

/** The result of one node handling one input. */
export type ActorEffects = {
  sent: Message[]
  /** Excludes timers that were cleared in the same step. */
  timersSet: { timer: number; delay: Micros }[]
  timersCleared: number[]
  /** State changes and failures, as opaque strings that are only compared for equality. */
  observations: string[]
  /** An order-independent fingerprint of the node's observed values. */
  visibleState: string
  /** True if the program threw or exceeded a resource cap. */
  hasFailed: boolean
}
