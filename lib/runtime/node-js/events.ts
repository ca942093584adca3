import EventEmitter from 'events'
import { type AbortOptions, rejectOnAbort } from './abort.ts'

// The `events` package, plus `on` and the `signal` option, which it lacks.
export { EventEmitter }

const { once } = EventEmitter
Object.assign(EventEmitter, {
  on,
  captureRejectionSymbol: Symbol.for('nodejs.rejection'),
  once: (emitter: EventEmitter, name: string, options?: AbortOptions) =>
    options?.signal === undefined ? once(emitter, name) : takeFirst(on(emitter, name, options)),
})

async function takeFirst(events: AsyncIterable<unknown>): Promise<unknown> {
  for await (const event of events) return event
}

/** Listens from now on, and queues events until they're consumed. The events named in `close` end the iteration. */
export function on(
  emitter: EventEmitter,
  name: string,
  options: AbortOptions & { close?: string[] } = {},
): AsyncGenerator<unknown[]> {
  const queue: ({ kind: 'event'; args: unknown[] } | { kind: 'error'; error: unknown } | { kind: 'end' })[] =
    []
  let wake = () => {}
  const enqueue = (item: (typeof queue)[number]) => {
    queue.push(item)
    wake()
  }
  const fail = (error: unknown) => enqueue({ kind: 'error', error })
  const listeners = new Map<string, (...args: unknown[]) => void>([['error', fail]])
  listeners.set(name, (...args) => enqueue({ kind: 'event', args }))
  for (const event of options.close ?? []) listeners.set(event, () => enqueue({ kind: 'end' }))
  for (const [event, listener] of listeners) emitter.on(event, listener)
  const ignoreAbort = rejectOnAbort(options, fail)
  return (async function* () {
    try {
      for (;;) {
        const item = queue.shift()
        if (item === undefined)
          await new Promise<void>((resolve) => {
            wake = resolve
          })
        else if (item.kind === 'event') yield item.args
        else if (item.kind === 'error') throw item.error
        else return
      }
    } finally {
      ignoreAbort()
      for (const [event, listener] of listeners) emitter.off(event, listener)
    }
  })()
}
