import { checkInteger, createTypeError } from '../realm/node-errors.ts'
import { loadPackage } from './host.ts'

export type AbortOptions = { signal?: AbortSignal | undefined }

/** The names that have a legacy `code`, which is their position plus one (Web IDL). */
const exceptionNames = `IndexSize - HierarchyRequest WrongDocument InvalidCharacter - NoModificationAllowed NotFound
  NotSupported InUseAttribute InvalidState Syntax InvalidModification Namespace InvalidAccess - TypeMismatch Security
  Network Abort URLMismatch QuotaExceeded Timeout InvalidNodeType DataClone`

class DOMException extends Error {
  readonly #name: string

  constructor(message = '', options: string | { name?: string; cause?: unknown } = 'Error') {
    const isName = typeof options !== 'object' || options === null
    super(message, isName ? undefined : options)
    this.#name = isName ? `${options}` : `${options.name ?? 'Error'}`
  }

  override get name(): string {
    return this.#name
  }

  get code(): number {
    return exceptionNames.split(/\s+/).findIndex((name) => `${name}Error` === this.#name) + 1
  }

  get [Symbol.toStringTag](): string {
    return 'DOMException'
  }
}

function createAbortError(signal: AbortSignal | undefined): Error {
  const error = new Error('The operation was aborted', { cause: signal?.reason })
  return Object.assign(error, { name: 'AbortError', code: 'ABORT_ERR' })
}

/** Throws Node's AbortError if the signal has aborted. */
export function checkNotAborted(options: AbortOptions): void {
  if (typeof options !== 'object' || options === null) throw createTypeError('options', 'an object')
  const { signal } = options
  if (signal !== undefined && !('aborted' in Object(signal)))
    throw createTypeError('signal', 'an AbortSignal')
  if (signal?.aborted) throw createAbortError(signal)
}

/** Calls `reject` with Node's AbortError once `signal` aborts. Returns a function that stops listening. */
export function rejectOnAbort({ signal }: AbortOptions, reject: (error: Error) => void): () => void {
  const onAbort = () => reject(createAbortError(signal))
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

  /** `dependents` are the signals that `any` made from this one. */
  type State = { aborted: boolean; reason: unknown; dependents: AbortSignal[] }
  const states = new WeakMap<object, State>()
  const getState = (signal: object) => {
    const state = states.get(signal)
    if (state === undefined) throw createTypeError('signal', 'an AbortSignal')
    return state
  }

  class AbortSignal extends EventTarget {
    constructor() {
      super()
      throw new TypeError('Illegal constructor')
    }

    static abort(reason?: unknown): AbortSignal {
      return abort(createSignal(), reason)
    }

    static timeout(ms: number): AbortSignal {
      checkInteger('delay', ms, 0, 2 ** 32 - 1)
      const signal = createSignal()
      const reason = new DOMException('The operation was aborted due to timeout', 'TimeoutError')
      setTimeout(() => abort(signal, reason), ms)
      return signal
    }

    static any(signals: Iterable<AbortSignal>): AbortSignal {
      const signal = createSignal()
      const sources = [...signals].map(getState)
      const first = sources.find(({ aborted }) => aborted)
      if (first !== undefined) return abort(signal, first.reason)
      for (const { dependents } of sources) dependents.push(signal)
      return signal
    }

    get aborted(): boolean {
      return getState(this).aborted
    }

    get reason(): unknown {
      return getState(this).reason
    }

    get [Symbol.toStringTag](): string {
      return 'AbortSignal'
    }

    throwIfAborted(): void {
      if (this.aborted) throw this.reason
    }
  }
  shim.defineEventAttribute(AbortSignal.prototype, 'abort')

  function createSignal(): AbortSignal {
    const signal = Reflect.construct(EventTarget, [], AbortSignal) as AbortSignal
    states.set(signal, { aborted: false, reason: undefined, dependents: [] })
    return signal
  }

  /** Every dependent signal has aborted by the time that the first listener runs. */
  function abort(
    signal: AbortSignal,
    reason: unknown = new DOMException('This operation was aborted', 'AbortError'),
  ): AbortSignal {
    const affected = new Set([signal])
    for (const other of affected) {
      const state = getState(other)
      if (state.aborted) affected.delete(other)
      else for (const dependent of state.dependents.splice(0)) affected.add(dependent)
    }
    for (const other of affected) Object.assign(getState(other), { aborted: true, reason })
    for (const other of affected) other.dispatchEvent(new Event('abort'))
    return signal
  }

  class AbortController {
    readonly signal = createSignal()

    abort(reason?: unknown): void {
      abort(this.signal, reason)
    }
  }

  class CustomEvent extends Event {
    readonly detail: unknown

    constructor(type: string, options?: { detail?: unknown; cancelable?: boolean }) {
      super(type, options)
      this.detail = options?.detail ?? null
    }
  }

  return { Event, CustomEvent, EventTarget, AbortSignal, AbortController, DOMException }
}
