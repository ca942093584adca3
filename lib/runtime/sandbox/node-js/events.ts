type Listener = (...args: unknown[]) => unknown
type EventName = string | symbol

/** An unbounded queue that is consumed with `for await`. */
export class AsyncQueue<T> implements AsyncIterableIterator<T> {
  readonly #values: T[] = []
  readonly #waiting: ((result: IteratorResult<T>) => void)[] = []
  #ended = false

  push(value: T): void {
    const next = this.#waiting.shift()
    if (next === undefined) this.#values.push(value)
    else next({ value, done: false })
  }

  end(): void {
    this.#ended = true
    for (const next of this.#waiting.splice(0)) next({ value: undefined, done: true })
  }

  next(): Promise<IteratorResult<T>> {
    if (this.#values.length > 0) return Promise.resolve({ value: this.#values.shift() as T, done: false })
    if (this.#ended) return Promise.resolve({ value: undefined, done: true })
    return new Promise((resolve) => this.#waiting.push(resolve))
  }

  return(): Promise<IteratorResult<T>> {
    this.end()
    return this.next()
  }

  [Symbol.asyncIterator](): this {
    return this
  }
}

/** A subset of Node's EventEmitter. */
export class EventEmitter {
  static EventEmitter = EventEmitter
  static once = once
  static on = on
  readonly #listeners = new Map<EventName, { call: Listener; original: Listener }[]>()

  on(name: EventName, listener: Listener): this {
    return this.#add(name, { call: listener, original: listener })
  }

  addListener(name: EventName, listener: Listener): this {
    return this.on(name, listener)
  }

  once(name: EventName, listener: Listener): this {
    const call = (...args: unknown[]) => {
      this.off(name, listener)
      return listener.apply(this, args)
    }
    return this.#add(name, { call, original: listener })
  }

  off(name: EventName, listener: Listener): this {
    const listeners = this.#listeners.get(name) ?? []
    const position = listeners.findLastIndex(({ original }) => original === listener)
    this.#listeners.set(
      name,
      listeners.filter((_, index) => index !== position),
    )
    return this
  }

  removeListener(name: EventName, listener: Listener): this {
    return this.off(name, listener)
  }

  removeAllListeners(name?: EventName): this {
    if (name === undefined) this.#listeners.clear()
    else this.#listeners.delete(name)
    return this
  }

  emit(name: EventName, ...args: unknown[]): boolean {
    const listeners = this.#listeners.get(name) ?? []
    if (name === 'error' && listeners.length === 0) throw args[0]
    for (const { call } of listeners) call.apply(this, args)
    return listeners.length > 0
  }

  listenerCount(name: EventName): number {
    return this.#listeners.get(name)?.length ?? 0
  }

  setMaxListeners(): this {
    return this
  }

  protected onListenerAdded(_name: EventName): void {}

  #add(name: EventName, listener: { call: Listener; original: Listener }): this {
    this.#listeners.set(name, [...(this.#listeners.get(name) ?? []), listener])
    this.onListenerAdded(name)
    return this
  }
}

function once(emitter: EventEmitter, name: EventName): Promise<unknown[]> {
  return new Promise((resolve) => emitter.once(name, (...args) => resolve(args)))
}

function on(emitter: EventEmitter, name: EventName): AsyncQueue<unknown[]> {
  const queue = new AsyncQueue<unknown[]>()
  emitter.on(name, (...args) => queue.push(args))
  return queue
}
