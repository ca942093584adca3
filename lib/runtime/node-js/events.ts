import BaseEmitter from 'events'
import { type AbortOptions, checkNotAborted, rejectOnAbort } from './abort.ts'
import { host } from './host.ts'

type Listener = (...args: unknown[]) => void
type Source = BaseEmitter | EventTarget
type IteratorOptions = AbortOptions & { close?: string[]; highWaterMark?: number; lowWaterMark?: number }

function rejectCapturing(isOn: unknown): void {
  if (isOn) host.rejectFeature("EventEmitter's `captureRejections` option")
}

/** The `events` package, extended where it differs from Node.js. It isn't a class, because streams `call` it. */
export const EventEmitter = function EventEmitter(
  this: BaseEmitter,
  options?: { captureRejections?: boolean },
) {
  rejectCapturing(options?.captureRejections)
  Reflect.apply(BaseEmitter, this, [])
} as unknown as typeof BaseEmitter
export type EventEmitter = BaseEmitter

Object.defineProperties(EventEmitter, {
  ...Object.getOwnPropertyDescriptors(BaseEmitter),
  name: { value: 'EventEmitter' },
  captureRejections: { get: () => false, set: rejectCapturing },
})
Object.assign(EventEmitter, {
  EventEmitter,
  on,
  once,
  captureRejectionSymbol: Symbol.for('nodejs.rejection'),
})

const { listenerCount } = BaseEmitter.prototype
Object.assign(BaseEmitter.prototype, {
  constructor: EventEmitter,
  listenerCount(this: BaseEmitter, name: string, listener?: Listener): number {
    if (!listener) return listenerCount.call(this, name)
    return this.rawListeners(name).filter(
      (raw) => raw === listener || Reflect.get(raw, 'listener') === listener,
    ).length
  },
})

/** Adds the listeners, and one that passes an emitter's error or the abort to `fail`. Returns a function that removes them. */
function listen(
  source: Source,
  named: [name: string, listener: Listener][],
  options: AbortOptions,
  fail: Listener,
): () => void {
  checkNotAborted(options)
  const isEmitter = 'on' in source
  const listeners = new Map<string, Listener>(isEmitter ? [['error', fail], ...named] : named)
  for (const [name, listener] of listeners) {
    if (isEmitter) source.on(name, listener)
    else source.addEventListener(name, listener)
  }
  const ignoreAbort = rejectOnAbort(options, fail)
  return () => {
    ignoreAbort()
    for (const [name, listener] of listeners) {
      if (isEmitter) source.removeListener(name, listener)
      else source.removeEventListener(name, listener)
    }
  }
}

function once(source: Source, name: string, options: AbortOptions = {}): Promise<unknown> {
  return new Promise((resolve, reject) => {
    const onEvent: Listener = (...args) => {
      stop()
      resolve(args)
    }
    const stop = listen(source, [[name, onEvent]], options, (error) => {
      stop()
      reject(error)
    })
  })
}

/** Listens from now on, and queues events until they're consumed. The events named in `close` end the iteration. */
export function on(
  source: Source,
  name: string,
  options: IteratorOptions = {},
): AsyncIterableIterator<unknown[]> {
  for (const option of ['highWaterMark', 'lowWaterMark'] as const)
    if (options[option] !== undefined) host.rejectFeature(`the \`${option}\` option of events.on`)
  const events: unknown[][] = []
  const errors: unknown[] = []
  let isClosed = false
  let change = Promise.withResolvers<void>()
  const wake = () => {
    change.resolve()
    change = Promise.withResolvers()
  }
  const onEvent: Listener = (...args) => {
    events.push(args)
    wake()
  }
  const close = () => {
    isClosed = true
    stop()
    wake()
  }
  const fail = (error: unknown) => {
    errors.push(error)
    close()
  }
  const closers = (options.close ?? []).map((event): [string, Listener] => [event, close])
  const stop = listen(source, [[name, onEvent], ...closers], options, fail)
  return {
    async next() {
      while (events.length === 0 && !isClosed) await change.promise
      const value = events.shift()
      if (value !== undefined) return { value, done: false }
      if (errors.length > 0) throw errors.pop()
      return { value: undefined, done: true }
    },
    async return() {
      close()
      return { value: undefined, done: true }
    },
    throw: fail as never,
    [Symbol.asyncIterator]() {
      return this
    },
  }
}
