import type { Micros } from '../cluster/event-queue.ts'
import type { Message } from '../protocol/message.ts'

/** Something that happens to one node. */
export type ActorInput =
  | { kind: 'start' }
  | { kind: 'message'; message: Message }
  | { kind: 'timer'; timer: number }

/** What a node did about it, in order, and what it shows since. */
export type ActorEffects = {
  sent: Message[]
  /** Timers that it set and did not clear at once, with the time until they are due. */
  timersSet: { timer: number; delay: Micros }[]
  timersCleared: number[]
  /** What an onlooker noticed, as texts: changes in what the node shows, and its own error. */
  observations: string[]
  /** The values that it shows now, as one text in which their order does not matter. */
  visibleState: string
  /** True when an error that nothing caught ended the program. */
  hasFailed: boolean
}
