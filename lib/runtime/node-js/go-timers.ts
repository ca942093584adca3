import type { NodeRuntime } from '../../simulator/node/runtime.ts'
import { timerLabel } from '../../simulator/trace/event.ts'

/**
 * A Go program's monotonic clock and wake-ups. Go keeps its own timers, and asks the host for one wake-up at the earliest.
 * Any input also runs the timers that are due, so the clock stands still for the observer's read, which then runs none.
 */
export class GoTimers {
  readonly #runtime: NodeRuntime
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

  set(ms: number, wakeUp: () => void): number {
    const fire = () => {
      this.beginEvent()
      wakeUp()
    }
    return this.#runtime.setTimer(ms, fire, false, timerLabel)
  }

  clear(timer: number): void {
    this.#runtime.clearTimer(timer)
  }
}
