import type { NodePort } from '../../../simulator/node/port.ts'
import type { NodeRuntime } from '../../../simulator/node/runtime.ts'
import { structuredClonePolyfill } from './structured-clone.ts'
import { Utf8Decoder, Utf8Encoder } from './text-encoding.ts'

/** A node's life, as the globals around its program see it. */
export type IncarnationContext = {
  port: NodePort
  runtime: NodeRuntime
  log(...parts: unknown[]): void
  uptime(): number
  startedAt: number
}

const { apply } = Reflect
const { then } = Promise.prototype
const resolved = Promise.resolve.bind(Promise)

/**
 * Gives a realm the globals a program expects, all on simulated time and seeded dice, and takes away what could
 * see real time, real memory or another thread. They are the same for every life that the realm is used for.
 */
export function installGlobals(life: () => IncarnationContext): void {
  for (const name of [
    'Temporal',
    'Intl',
    'WeakRef',
    'FinalizationRegistry',
    'SharedArrayBuffer',
    'Atomics',
    'WebAssembly',
  ]) {
    delete (globalThis as Record<string, unknown>)[name]
  }
  delete (Date.prototype as { toTemporalInstant?: unknown }).toTemporalInstant
  // What `using` looks for, which the bundler puts in older words where the engine has none yet.
  for (const name of ['dispose', 'asyncDispose']) {
    if (!(name in Symbol)) Object.defineProperty(Symbol, name, { value: Symbol.for(`Symbol.${name}`) })
  }
  const random = () => life().port.random()
  const log = (...parts: unknown[]) => apply(life().log, undefined, parts)
  Math.random = random
  const all = {
    Date: createDate(() => life().port.now()),
    performance: {
      now: () => life().uptime(),
      get timeOrigin() {
        return life().startedAt
      },
    },
    crypto: { randomUUID: () => randomUUID(random) },
    console: { log, info: log, warn: log, error: log, debug: log, trace: log },
    structuredClone: structuredClonePolyfill,
    TextEncoder: Utf8Encoder,
    TextDecoder: Utf8Decoder,
    ...timerGlobals(() => life().runtime),
  }
  for (const [name, value] of Object.entries(all)) {
    Object.defineProperty(globalThis, name, { value, writable: true, configurable: true, enumerable: false })
  }
}

type Callback = (...args: unknown[]) => unknown

function timerGlobals(runtime: () => NodeRuntime): { [name: string]: unknown } {
  const start = (repeat: boolean, name: string, run: Callback, ms: unknown, args: unknown[]) => {
    const task = args.length === 0 ? () => run() : () => apply(run, undefined, args)
    return runtime().setTimer(ms as number, typeof run === 'function' ? task : run, repeat, name)
  }
  const stop = (timer: unknown) => {
    if (typeof timer === 'number') runtime().clearTimer(timer)
  }
  return {
    setTimeout: (run: Callback, ms?: number, ...args: unknown[]) => start(false, 'setTimeout', run, ms, args),
    setInterval: (run: Callback, ms?: number, ...args: unknown[]) =>
      start(true, 'setInterval', run, ms, args),
    setImmediate: (run: Callback, ...args: unknown[]) => start(false, 'setImmediate', run, 0, args),
    clearTimeout: stop,
    clearInterval: stop,
    clearImmediate: stop,
    // Not an async function: the engine would come back to that without a frame, and a loop of these have no line.
    queueMicrotask(run: () => void) {
      if (typeof run !== 'function') throw new TypeError(`queueMicrotask needs a function, not ${typeof run}`)
      apply(then, resolved(), [run])
    },
  }
}

/** A Date whose present is the node's own clock; with arguments it is the ordinary one. */
function createDate(now: () => number): DateConstructor {
  const Real = Date
  const construct = Reflect.construct
  function SimulatedDate(this: unknown, ...args: unknown[]): unknown {
    if (new.target === undefined) return new Real(now()).toString()
    return construct(Real, args.length === 0 ? [now()] : args, new.target)
  }
  SimulatedDate.now = now
  SimulatedDate.parse = Real.parse
  SimulatedDate.UTC = Real.UTC
  SimulatedDate.prototype = Real.prototype
  Object.defineProperty(SimulatedDate, 'name', { value: 'Date' })
  Object.defineProperty(SimulatedDate, 'length', { value: 7 })
  Object.defineProperty(Real.prototype, 'constructor', {
    value: SimulatedDate,
    writable: true,
    configurable: true,
  })
  return SimulatedDate as unknown as DateConstructor
}

/** A version-4 UUID (RFC 9562) from the node's dice. */
function randomUUID(random: () => number): string {
  let text = ''
  for (let index = 0; index < 36; index++) {
    if (index === 8 || index === 13 || index === 18 || index === 23) text += '-'
    else if (index === 14) text += '4'
    else if (index === 19) text += '89ab'[Math.floor(random() * 4)]
    else text += '0123456789abcdef'[Math.floor(random() * 16)]
  }
  return text
}
