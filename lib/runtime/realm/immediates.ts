// Captured before the program can replace it.
const { create } = Object

/** How many immediates run at once after a call. The rest stay timers, so that time passes during an endless loop. */
const maxPerCall = 1000
/** An immediate that was left over is probably such a loop, which gets just enough to flush what it wrote. */
const maxAfterLeftover = 8

/**
 * The timers that `setImmediate` has set during the current call into a program. They normally take 1 ms, which lets
 * messages interleave with them, as they can in Node.js. That's too late for a read, so once a stdin/stdout node
 * has deferred its reply to one, its immediates run as part of the call that set them.
 */
export class ImmediateQueue {
  /** Not an array, because the program can replace its methods. */
  readonly #timers: { [index: number]: number } = create(null)
  #added = 0
  #taken = 0
  #limit = maxPerCall
  #runsAtOnce = false

  beginCall(): void {
    this.#added = 0
    this.#taken = 0
    this.#limit = maxPerCall
  }

  add(timer: number): void {
    if (this.#added < maxPerCall) this.#timers[this.#added++] = timer
  }

  /** Call it whenever an immediate fires. One that wasn't taken from the queue was left over from an earlier call. */
  noteFired(): void {
    if (this.#taken === 0) this.#limit = maxAfterLeftover
  }

  /** The next timer to fire at once, if any. */
  take(isReplyOverdue: boolean): number | undefined {
    if (this.#taken === this.#added || this.#taken === this.#limit) return undefined
    this.#runsAtOnce ||= isReplyOverdue
    return this.#runsAtOnce ? this.#timers[this.#taken++] : undefined
  }
}
