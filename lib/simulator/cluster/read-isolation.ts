// A stdin/stdout node may set or restart a timer for any input, including the observer's reads. With the plan's
// `isolatesReads`, such timers fire when they would have without those reads. No observation is ever backdated.

import { type Micros, toMicros } from './event-queue.ts'

type Timer = {
  id: number
  ms: number
  dueAt: Micros
  /** `claimed` means that a read set it, and the node has received a message since then. */
  owner: 'node' | 'read' | 'claimed'
  isFollowedByRead: boolean
}

/** Delays in a range of about 20% count together, so that random delays don't each need a read. */
const getDelayClass = (ms: number): number => Math.floor(4 * Math.log2(ms + 1))

/** Go asks for a wake-up up to 1 ms before or after its next timer. */
const wakeUpError = toMicros(2)

/** Tracks one incarnation's pending timers. */
export class ReadIsolation {
  readonly #timers = new Map<number, Timer>()
  /** The timers that reads have set since the node's last message. */
  readonly #sinceMessage = new Set<Timer>()
  /** Those that reads have set since its last message or timer of its own. */
  readonly #sinceEvent = new Set<Timer>()
  readonly #canceledByRead: Timer[] = []
  /** False for Go, which has one wake-up for all of its timers. Moving that would delay the others. */
  readonly #movesTimers: boolean

  constructor(movesTimers: boolean) {
    this.#movesTimers = movesTimers
  }

  /** Returns when the timer is due. If a read has canceled a similar timer, this restarts it, and keeps its due time. */
  add(id: number, ms: number, dueAt: Micros, isByRead: boolean): Micros {
    // A timer with jitter restarts with another delay. Go's new wake-up replaces the old one, unless it's earlier.
    const index = this.#canceledByRead.findIndex((other) =>
      this.#movesTimers ? other.ms <= 2 * ms && ms <= 2 * other.ms : dueAt >= other.dueAt - wakeUpError,
    )
    const [restarted] = index === -1 ? [] : this.#canceledByRead.splice(index, 1)
    const timer = restarted ?? {
      id,
      ms,
      dueAt,
      owner: isByRead ? 'read' : 'node',
      isFollowedByRead: !isByRead,
    }
    timer.id = id
    this.#timers.set(id, timer)
    if (isByRead && !restarted) {
      this.#sinceMessage.add(timer)
      this.#sinceEvent.add(timer)
    }
    if (!this.#movesTimers) timer.dueAt = dueAt
    return timer.dueAt
  }

  cancel(id: number, isByRead: boolean): void {
    const timer = this.#timers.get(id)
    this.#timers.delete(id)
    if (timer && isByRead) this.#canceledByRead.push(timer)
  }

  /** Whether `claim` has moved the timer to after `now`. Go's wake-up may fire early. */
  isPostponed(id: number, now: Micros): boolean {
    return this.#movesTimers && (this.#timers.get(id)?.dueAt ?? now) > now
  }

  endRead(): void {
    this.#canceledByRead.length = 0
  }

  /**
   * Call before a message's handler. The message would have set the timers that reads have set, such as a batch's, so they
   * start again. `restart` returns the new due time.
   */
  claim(restart: (id: number, ms: number) => Micros): void {
    for (const timer of this.#takePending(this.#sinceMessage)) {
      timer.owner = 'claimed'
      if (this.#movesTimers) timer.dueAt = restart(timer.id, timer.ms)
      this.#sinceEvent.add(timer)
    }
    this.#planReads()
  }

  /** Returns whether the observer should read the node after this timer. */
  fire(id: number): boolean {
    const timer = this.#timers.get(id)
    this.#timers.delete(id)
    if (timer?.isFollowedByRead && timer.owner !== 'read') this.#planReads()
    return timer?.isFollowedByRead ?? true
  }

  /**
   * A timer that was pending during an event may do that event's work. A read after each would multiply the deadlines that a
   * node sets for each request, so only the last timer with each delay gets one.
   */
  #planReads(): void {
    const last = new Map<number, Timer>()
    for (const timer of this.#takePending(this.#sinceEvent)) {
      const delayClass = getDelayClass(timer.ms)
      timer.isFollowedByRead = false
      if (timer.dueAt >= (last.get(delayClass) ?? timer).dueAt) last.set(delayClass, timer)
    }
    for (const timer of last.values()) timer.isFollowedByRead = true
  }

  #takePending(timers: Set<Timer>): Timer[] {
    const pending = [...timers].filter(({ id }) => this.#timers.has(id))
    timers.clear()
    return pending
  }
}
