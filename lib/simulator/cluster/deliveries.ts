import type { DropReason } from '../trace/event.ts'
import type { Fault } from '../trace/plan.ts'
import type { InFlightMessage } from './crash-after-send.ts'
import { type EventQueue, faultRank, type Micros } from './event-queue.ts'
import type { SimNode } from './node.ts'

/** One copy of a message in flight. `number` counts the messages on its link from 1, and is 0 for client traffic. */
export type Delivery = { kind: 'deliver'; inFlight: InFlightMessage; number: number; delay: Micros }

export type SimAction = Delivery | { kind: 'callback' | 'fault'; run: () => void }

export type MessageFault = Extract<Fault, { message: string }>

type DropListener = (inFlight: InFlightMessage, reason: DropReason) => void

/** The messages that are on the event queue or waiting at a paused node. */
export class PendingDeliveries {
  readonly #queue: EventQueue<SimAction>
  readonly #onDrop: DropListener
  readonly #held = new Set<Delivery>()

  constructor(queue: EventQueue<SimAction>, onDrop: DropListener) {
    this.#queue = queue
    this.#onDrop = onDrop
  }

  schedule(inFlight: InFlightMessage, delay: Micros = 0, number = 0): void {
    this.#queue.schedule(this.#queue.now + delay, { kind: 'deliver', inFlight, number, delay })
  }

  /** Delivers a client's message ahead of everything else that is due now, except faults. */
  scheduleFirst(inFlight: InFlightMessage): void {
    this.#queue.schedule(this.#queue.now, { kind: 'deliver', inFlight, number: 0, delay: 0 }, faultRank)
  }

  /** Calls `arrive` when the paused node resumes, unless the message is dropped first. */
  hold(delivery: Delivery, node: SimNode, arrive: () => void): void {
    this.#held.add(delivery)
    node.deferUntilResume(
      () => this.#held.delete(delivery) && arrive(),
      () => this.#held.delete(delivery) && this.#onDrop(delivery.inFlight, 'crashed'),
    )
  }

  /** Drops every pending copy of the message, or adds one. */
  applyFault({ kind, message }: MessageFault): void {
    const isTarget = (action: SimAction): action is Delivery => {
      if (action.kind !== 'deliver' || action.number === 0) return false
      const { src, dest } = action.inFlight.message
      return `${src}>${dest}#${action.number}` === message
    }
    const copies = [...this.#held, ...this.#queue.list()].filter(isTarget)
    if (kind === 'duplicate-message') {
      // The copy leaves now and takes as long as the original, so it arrives second and needs no RNG.
      const [original] = copies
      if (original !== undefined) this.schedule(original.inFlight, original.delay, original.number)
      return
    }
    this.#queue.remove(isTarget)
    for (const copy of copies) {
      this.#held.delete(copy)
      this.#onDrop(copy.inFlight, 'manual')
    }
  }
}
