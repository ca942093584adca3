// A stdin/stdout node may set or restart a timer for any input, including the observer's reads. With the plan's
// `isolatesReads`, such timers fire when they would have without those reads. No observation is ever backdated.

import { type Micros, toMicros } from './event-queue.ts'

export type TimerSetting = { ms: number; dueAt: Micros }

type Timer = TimerSetting & {
  id: number
  /** `claimed` means that a read set it, and the node has received a message since then. */
  owner: 'node' | 'read' | 'claimed'
  /** The pending timers that share one read, which follows the last of them. Undefined if this timer needs no read. */
  group: Set<Timer> | undefined
}

/** A timer that a read canceled, and the IDs of the timers that the read had set by then. */
type Cancellation = { timer: Timer; setBefore: Set<number> }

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
  readonly #canceledByRead: Cancellation[] = []
  /** False for Go, which has one wake-up for all of its timers. Moving that would delay the others. */
  readonly #movesTimers: boolean

  constructor(movesTimers: boolean) {
    this.#movesTimers = movesTimers
  }

  /** Adds a timer that the node set outside a read. */
  add(id: number, { ms, dueAt }: TimerSetting): void {
    this.#timers.set(id, { id, ms, dueAt, owner: 'node', group: undefined })
  }

  /** Returns whether the observer should read the node after this event, because it was waiting for the canceled timer. */
  cancel(id: number): boolean {
    const timer = this.#timers.get(id)
    this.#timers.delete(id)
    return timer !== undefined && leaveGroup(timer)
  }

  cancelInRead(id: number, setBefore: Iterable<number>): void {
    const timer = this.#timers.get(id)
    this.#timers.delete(id)
    if (timer) this.#canceledByRead.push({ timer, setBefore: new Set(setBefore) })
  }

  /** Whether `claim` has moved the timer to after `now`. Go's wake-up may fire early. */
  isPostponed(id: number, now: Micros): boolean {
    return this.#movesTimers && (this.#timers.get(id)?.dueAt ?? now) > now
  }

  /** Adds the timers that a read has left. One that restarts a timer that the read canceled gets that timer's due time. */
  endRead(settings: Map<number, TimerSetting>): void {
    // Any timer with the same delay could be the real restart, so it needs a read if the canceled timer did.
    const groupsByDelay = new Map<number, Set<Timer> | undefined>()
    for (const cancellation of this.#canceledByRead.splice(0)) {
      const canceled = cancellation.timer
      const restart = this.#findRestart(cancellation, settings)
      if (restart === undefined) {
        leaveGroup(canceled)
        continue
      }
      const [id, setting] = restart
      if (this.#movesTimers) setting.dueAt = canceled.dueAt
      else canceled.dueAt = setting.dueAt
      canceled.id = id
      this.#timers.set(id, canceled)
      groupsByDelay.set(setting.ms, canceled.owner === 'node' ? new Set() : canceled.group)
    }
    for (const [id, { ms, dueAt }] of settings) {
      if (this.#timers.has(id)) continue
      const timer: Timer = { id, ms, dueAt, owner: 'read', group: groupsByDelay.get(ms) }
      timer.group?.add(timer)
      this.#timers.set(id, timer)
      this.#sinceMessage.add(timer)
      this.#sinceEvent.add(timer)
    }
  }

  /**
   * A restart usually comes after its cancellation, and has the same delay, unless it has jitter. Go's new wake-up replaces
   * the old one, unless it's earlier.
   */
  #findRestart(
    { timer, setBefore }: Cancellation,
    settings: Map<number, TimerSetting>,
  ): [number, TimerSetting] | undefined {
    const isSimilar = ({ ms, dueAt }: TimerSetting): boolean =>
      this.#movesTimers ? timer.ms <= 2 * ms && ms <= 2 * timer.ms : dueAt >= timer.dueAt - wakeUpError
    const similar = [...settings].filter(([id, setting]) => !this.#timers.has(id) && isSimilar(setting))
    const later = similar.filter(([id]) => !setBefore.has(id))
    return later.find(([, { ms }]) => ms === timer.ms) ?? later[0] ?? similar.at(-1)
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
