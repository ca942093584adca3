type Task = (...given: unknown[]) => unknown

/** What Node's setTimeout returns: an object that says by itself which timer it is. */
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

// The realm's own, which give numbers.
type Start = (task: Task, ms?: number, ...given: unknown[]) => number
const { setTimeout: after, setInterval: every } = globalThis as unknown as { [name: string]: Start } & {
  setTimeout: Start
  setInterval: Start
}

const clear = (timer: unknown) => clearTimeout(timer instanceof Timeout ? timer.id : (timer as number))

export const timers = {
  setTimeout: (task: Task, ms?: number, ...given: unknown[]) => new Timeout(() => after(task, ms, ...given)),
  setInterval: (task: Task, ms?: number, ...given: unknown[]) => new Timeout(() => every(task, ms, ...given)),
  setImmediate: (task: Task, ...given: unknown[]) => new Timeout(() => after(task, 0, ...given)),
  clearTimeout: clear,
  clearInterval: clear,
  clearImmediate: clear,
}

const sleep = (ms?: number, value?: unknown) =>
  new Promise((resolve) => {
    after(() => resolve(value), ms)
  })

export const timersPromises = {
  setTimeout: sleep,
  setImmediate: (value?: unknown) => sleep(0, value),
  async *setInterval(ms?: number, value?: unknown) {
    for (;;) yield await sleep(ms, value)
  },
  scheduler: { wait: sleep },
}
