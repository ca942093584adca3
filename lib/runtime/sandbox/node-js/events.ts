type Listener = (...given: unknown[]) => unknown
type Name = string | symbol

/** Values that come one by one, for whoever awaits them. */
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

/** Node's EventEmitter, as far as programs of a page or two go. */
export class EventEmitter {
  static EventEmitter = EventEmitter
  static once = once
  static on = on
  readonly #listeners = new Map<Name, { call: Listener; given: Listener }[]>()

  on(name: Name, listener: Listener): this {
    return this.#add(name, { call: listener, given: listener })
  }

  addListener(name: Name, listener: Listener): this {
    return this.on(name, listener)
  }

  once(name: Name, listener: Listener): this {
    const call = (...given: unknown[]) => {
      this.off(name, listener)
      return listener.apply(this, given)
    }
    return this.#add(name, { call, given: listener })
  }

  off(name: Name, listener: Listener): this {
    const others = this.#listeners.get(name) ?? []
    const place = others.findLastIndex(({ given }) => given === listener)
    this.#listeners.set(
      name,
      others.filter((_, index) => index !== place),
    )
    return this
  }

  removeListener(name: Name, listener: Listener): this {
    return this.off(name, listener)
  }

  removeAllListeners(name?: Name): this {
    if (name === undefined) this.#listeners.clear()
    else this.#listeners.delete(name)
    return this
  }

  emit(name: Name, ...given: unknown[]): boolean {
    const listeners = this.#listeners.get(name) ?? []
    if (name === 'error' && listeners.length === 0) throw given[0]
    for (const { call } of listeners) call.apply(this, given)
    return listeners.length > 0
  }

  listenerCount(name: Name): number {
    return this.#listeners.get(name)?.length ?? 0
  }

  setMaxListeners(): this {
    return this
  }

  /** Called when somebody has begun to listen. */
  protected onListenerAdded(_name: Name): void {}

  #add(name: Name, listener: { call: Listener; given: Listener }): this {
    this.#listeners.set(name, [...(this.#listeners.get(name) ?? []), listener])
    this.onListenerAdded(name)
    return this
  }
}

function once(emitter: EventEmitter, name: Name): Promise<unknown[]> {
  return new Promise((resolve) => emitter.once(name, (...given) => resolve(given)))
}

function on(emitter: EventEmitter, name: Name): AsyncQueue<unknown[]> {
  const queue = new AsyncQueue<unknown[]>()
  emitter.on(name, (...given) => queue.push(given))
  return queue
}
