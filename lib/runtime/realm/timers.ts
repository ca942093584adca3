import type { NodeRuntime } from '../../simulator/node/runtime.ts'
import type { ImmediateQueue } from './immediates.ts'

/** `timersByNumber` has the pending timers that the program has converted to numbers, which `clearTimeout` accepts. */
export type TimerContext = {
  runtime: NodeRuntime
  immediates: ImmediateQueue
  timersByNumber: { [id: string]: Timeout }
  listensForRejections(): boolean
}

type Callback = (...args: unknown[]) => unknown

const { apply } = Reflect
/** Node.js treats a longer delay as invalid, and fires the timer at once. */
const maxDelayMs = 2 ** 31 - 1

/** Node's `Timeout`. A simulated node never exits for lack of work, so `unref` affects only `hasRef`. */
export class Timeout {
  /** The simulator's timer, which `refresh` replaces. It's public so that a recording can tell timers apart. */
  id: number
  readonly #context: TimerContext
  readonly #start: () => number
  #number: number | undefined
  #hasRef = true
  #isClosed = false

  constructor(context: TimerContext, name: string, callback: Callback, ms: unknown, args: unknown[]) {
    const repeats = name === 'setInterval'
    const task = () => {
      if (!repeats) this.#forgetNumber()
      if (name === 'setImmediate') context.immediates.noteFired()
      const result = apply(callback, this, args)
      // The runtime would report an async callback's rejection as a thrown error, which has other listeners.
      return result !== undefined && context.listensForRejections() ? undefined : result
    }
    const delayMs = +(ms as number)
    this.#context = context
    this.#start = () =>
      context.runtime.setTimer(
        delayMs > maxDelayMs ? 0 : delayMs,
        typeof callback === 'function' ? task : callback,
        repeats,
        name,
      )
    this.id = this.#start()
    if (name === 'setImmediate') context.immediates.add(this.id)
  }

  ref(): this {
    this.#hasRef = true
    return this
  }

  unref(): this {
    this.#hasRef = false
    return this
  }

  hasRef(): boolean {
    return this.#hasRef
  }

  /** Restarts a timer that is pending or has fired, but not one that was cleared. */
  refresh(): this {
    if (this.#isClosed) return this
    this.#cancel()
    this.id = this.#start()
    if (this.#number !== undefined) this.#context.timersByNumber[this.#number] = this
    return this
  }

  close(): this {
    this.#isClosed = true
    this.#forgetNumber()
    this.#cancel()
    return this
  }

  [Symbol.dispose](): void {
    this.close()
  }

  [Symbol.toPrimitive](): number {
    this.#number ??= this.id
    this.#context.timersByNumber[this.#number] = this
    return this.#number
  }

  #cancel(): void {
    // The program can assign anything to `id`, and its objects must not reach the host.
    this.#context.runtime.clearTimer(+this.id)
  }

  #forgetNumber(): void {
    if (this.#number !== undefined) delete this.#context.timersByNumber[this.#number]
  }
}

/** Node's own timers use real time, and are host objects, which must not enter a realm. */
export function createTimerGlobals(current: () => TimerContext) {
  const clear = (timer: unknown) => {
    if (timer instanceof Timeout) timer.close()
    else if (typeof timer === 'number' || typeof timer === 'string') current().timersByNumber[timer]?.close()
  }
  return {
    setTimeout: (callback: Callback, ms?: number, ...args: unknown[]) =>
      new Timeout(current(), 'setTimeout', callback, ms, args),
    setInterval: (callback: Callback, ms?: number, ...args: unknown[]) =>
      new Timeout(current(), 'setInterval', callback, ms, args),
    setImmediate: (callback: Callback, ...args: unknown[]) =>
      new Timeout(current(), 'setImmediate', callback, 0, args),
    clearTimeout: clear,
    clearInterval: clear,
    clearImmediate: clear,
  }
}
