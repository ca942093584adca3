import { loadPackage } from './host.ts'

export type AbortOptions = { signal?: AbortSignal | undefined }

class DOMException extends Error {
  constructor(message = '', name = 'Error') {
    super(message)
    this.name = name
  }
}

/** Calls `reject` with Node's AbortError once `signal` aborts. Returns a function that stops listening. */
export function rejectOnAbort({ signal }: AbortOptions, reject: (error: Error) => void): () => void {
  const onAbort = () => {
    const error = new Error('The operation was aborted', { cause: signal?.reason })
    reject(Object.assign(error, { name: 'AbortError', code: 'ABORT_ERR' }))
  }
  if (signal?.aborted) onAbort()
  else signal?.addEventListener('abort', onAbort)
  return () => signal?.removeEventListener('abort', onAbort)
}

type EventTargetShim = Pick<typeof globalThis, 'Event' | 'EventTarget'> & {
  defineEventAttribute(prototype: object, type: string): void
  setErrorHandler(handler: (error: Error) => void): void
  setWarningHandler(handler: () => void): void
}

/** The abort-controller package predates `reason`, `timeout` and `any`, so only the events come from a package. */
export function createEventClasses(): object {
  const shim = loadPackage<EventTargetShim>('event-target-shim')
  const { Event, EventTarget } = shim
  shim.setWarningHandler(() => {})
  // As in Node.js, a listener's error is uncaught, but the other listeners still run.
  shim.setErrorHandler((error) => void Promise.reject(error))

  class AbortSignal extends EventTarget {
    aborted = false
    reason: unknown

    static abort(reason?: unknown): AbortSignal {
      return abort(new AbortSignal(), reason)
    }

    static timeout(ms: number): AbortSignal {
      const signal = new AbortSignal()
      const reason = new DOMException('The operation was aborted due to timeout', 'TimeoutError')
      setTimeout(() => abort(signal, reason), ms)
      return signal
    }

    static any(sources: AbortSignal[]): AbortSignal {
      const signal = new AbortSignal()
      for (const source of sources) {
        if (source.aborted) return abort(signal, source.reason)
        source.addEventListener('abort', () => abort(signal, source.reason))
      }
      return signal
    }

    throwIfAborted(): void {
      if (this.aborted) throw this.reason
    }
  }
  shim.defineEventAttribute(AbortSignal.prototype, 'abort')

  function abort(
    signal: AbortSignal,
    reason: unknown = new DOMException('This operation was aborted', 'AbortError'),
  ): AbortSignal {
    if (!signal.aborted) Object.assign(signal, { aborted: true, reason }).dispatchEvent(new Event('abort'))
    return signal
  }

  class AbortController {
    readonly signal = new AbortSignal()

    abort(reason?: unknown): void {
      abort(this.signal, reason)
    }
  }

  class CustomEvent extends Event {
    readonly detail: unknown

    constructor(type: string, options: { detail?: unknown; cancelable?: boolean } = {}) {
      super(type, options)
      this.detail = options.detail ?? null
    }
  }

  return { Event, CustomEvent, EventTarget, AbortSignal, AbortController, DOMException }
}
