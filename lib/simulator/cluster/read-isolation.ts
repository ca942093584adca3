// A stdin/stdout node may set or restart a timer for any input, including the observer's reads. With the plan's
// `isolatesReads`, such timers fire when they would have without those reads. No observation is ever backdated.

import { type Micros, toMicros } from './event-queue.ts'

type Timer = {
  id: number
  ms: number
  dueAt: Micros
  /** `claimed` means that a read set it, and the node has received a message since then. */
  owner: 'node' | 'read' | 'claimed'
  /** The pending timers that share one read, which follows the last of them. Undefined if this timer needs no read. */
  group: Set<Timer> | undefined
}

/** Delays in a range of about 20% count together, so that random delays don't each need a read. */
const getDelayClass = (ms: number): number => Math.floor(4 * Math.log2(ms + 1))

/** Go asks for a wake-up up to 1 ms before or after its next timer. */
const wakeUpError = toMicros(2)

/** Returns whether the timer was the last of its group. */
function leaveGroup(timer: Timer): boolean {
  return timer.group?.delete(timer) === true && timer.group.size === 0
}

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
    const timer = restarted ?? { id, ms, dueAt, owner: isByRead ? 'read' : 'node', group: undefined }
    timer.id = id
    this.#timers.set(id, timer)
    if (isByRead && !restarted) {
      this.#sinceMessage.add(timer)
      this.#sinceEvent.add(timer)
    }
    if (!this.#movesTimers) timer.dueAt = dueAt
    return timer.dueAt
  }

  /** Returns whether the observer should read the node after this event, because it was waiting for the canceled timer. */
  cancel(id: number, isByRead: boolean): boolean {
    const timer = this.#timers.get(id)
    this.#timers.delete(id)
    if (timer && isByRead) this.#canceledByRead.push(timer)
    return timer !== undefined && !isByRead && leaveGroup(timer)
  }

  /** Whether `claim` has moved the timer to after `now`. Go's wake-up may fire early. */
  isPostponed(id: number, now: Micros): boolean {
    return this.#movesTimers && (this.#timers.get(id)?.dueAt ?? now) > now
  }

  endRead(): void {
    for (const timer of this.#canceledByRead.splice(0)) leaveGroup(timer)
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
    if (timer === undefined) return true
    const isFollowedByRead = timer.owner === 'node' || leaveGroup(timer)
    if (isFollowedByRead && timer.owner !== 'read') this.#planReads()
    return isFollowedByRead
  }

  /**
   * A timer that was pending during an event may do that event's work. A read after each would multiply the deadlines that a
   * node sets for each request, so the timers with each delay share one. Due times can't say which of them is the last,
   * because they may be equal, and a timer may be canceled.
   */
  #planReads(): void {
    const groups = new Map<number, Set<Timer>>()
    for (const timer of this.#takePending(this.#sinceEvent)) {
      const delayClass = getDelayClass(timer.ms)
      leaveGroup(timer)
      timer.group = groups.getOrInsertComputed(delayClass, () => new Set()).add(timer)
    }
  }

  #takePending(timers: Set<Timer>): Timer[] {
    const pending = [...timers].filter(({ id }) => this.#timers.has(id))
    timers.clear()
    return pending
  }
}
