import { type AbortOptions, rejectOnAbort } from './abort.ts'

type Task = (...args: unknown[]) => unknown

/** Wraps a numeric timer ID in Node's `Timeout` interface. */
class Timeout {
  readonly #start: () => number
  id: number

  constructor(start: () => number) {
    this.#start = start
    this.id = start()
  }

  ref(): this {
    return this
  }

  unref(): this {
    return this
  }

  hasRef(): boolean {
    return true
  }

  refresh(): this {
    clearTimeout(this.id)
    this.id = this.#start()
    return this
  }

  close(): this {
    clearTimeout(this.id)
    return this
  }

  [Symbol.toPrimitive](): number {
    return this.id
  }
}

// The realm's simulated timers, which return numeric IDs.
type StartTimer = (task: Task, ms?: number, ...args: unknown[]) => number
const { setTimeout: startTimeout, setInterval: startInterval } = globalThis as unknown as {
  setTimeout: StartTimer
  setInterval: StartTimer
}

const clear = (timer: unknown) => clearTimeout(timer instanceof Timeout ? timer.id : (timer as number))

export const timers = {
  setTimeout: (task: Task, ms?: number, ...args: unknown[]) =>
    new Timeout(() => startTimeout(task, ms, ...args)),
  setInterval: (task: Task, ms?: number, ...args: unknown[]) =>
    new Timeout(() => startInterval(task, ms, ...args)),
  setImmediate: (task: Task, ...args: unknown[]) => new Timeout(() => startTimeout(task, 0, ...args)),
  clearTimeout: clear,
  clearInterval: clear,
  clearImmediate: clear,
}

const sleep = (ms?: number, value?: unknown, options: AbortOptions = {}) =>
  new Promise((resolve, reject) => {
    const timer = startTimeout(() => {
      ignoreAbort()
      resolve(value)
    }, ms)
    const ignoreAbort = rejectOnAbort(options, (error) => {
      clear(timer)
      reject(error)
    })
  })

export const timersPromises = {
  setTimeout: sleep,
  setImmediate: (value?: unknown, options?: AbortOptions) => sleep(0, value, options),
  async *setInterval(ms?: number, value?: unknown, options?: AbortOptions) {
    for (;;) yield await sleep(ms, value, options)
  },
  scheduler: { wait: (ms?: number, options?: AbortOptions) => sleep(ms, undefined, options) },
}
