import type { NodeRuntime } from '../../simulator/node/runtime.ts'
import { timerLabel } from '../../simulator/trace/event.ts'

/** Go rounds a wake-up's delay up to 1 ms, and keeps a wake-up that is within 1 ms of its next timer. */
const wakeUpErrorMs = 2

/**
 * A Go program's monotonic clock and wake-ups. Go keeps its own timers, and asks the host for one wake-up at the earliest.
 * Any input also runs the timers that are due, and their messages would look like the handler's. So the simulator fires a
 * due wake-up before it delivers a message, and the clock stands still for the observer's read.
 */
export class GoTimers {
  readonly #runtime: NodeRuntime
  /** When each pending wake-up is due, on this clock. */
  readonly #dueAt = new Map<number, number>()
  #nowMs = performance.now()

  constructor(runtime: NodeRuntime) {
    this.#runtime = runtime
  }

  get nowMs(): number {
    return this.#nowMs
  }

  /** Call before any input except the observer's read. */
  beginEvent(): void {
    this.#nowMs = performance.now()
  }

  /** The wake-up for a timer that may be due now. If none is, firing it only makes Go ask for another. */
  findDue(): number | undefined {
    const nowMs = performance.now()
    for (const [timer, dueAt] of this.#dueAt) if (dueAt - wakeUpErrorMs < nowMs) return timer
    return undefined
  }

  set(ms: number, wakeUp: () => void): number {
    const fire = () => {
      this.#dueAt.delete(timer)
      this.beginEvent()
      wakeUp()
    }
    const timer = this.#runtime.setTimer(ms, fire, false, timerLabel)
    this.#dueAt.set(timer, this.#nowMs + ms)
    return timer
  }

  clear(timer: number): void {
    this.#dueAt.delete(timer)
    this.#runtime.clearTimer(timer)
  }
}
