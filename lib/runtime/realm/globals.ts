// Import this package nowhere else in a realm: it reads `Buffer` as it loads, which would later trigger our lazy getter.
import { TextDecoder as StandardDecoder, TextEncoder } from '@exodus/bytes/encoding-lite.js'
import type { NodePort } from '../../simulator/node/port.ts'
import { hiddenStandardGlobalNames } from '../program/node-js-names.ts'
import type { NodeJsHost } from './bridge.ts'
import type { NodeConsole } from './console.ts'
import { labelOpaqueObjects } from './inspector.ts'
import { addMissingMethods } from './missing-methods.ts'
import { structuredClonePolyfill } from './structured-clone.ts'
import { createTimerGlobals, type TimerContext } from './timers.ts'
import { createWebCrypto } from './web-crypto.ts'

/** The per-incarnation state behind the realm's globals. */
export type IncarnationContext = Pick<NodeJsHost, 'loadModule' | 'rejectFeature'> &
  TimerContext & {
    port: NodePort
    nodeConsole: NodeConsole
    /** The wall clock. */
    now(): number
    uptime(): number
    /** The wall-clock time at which `uptime` was 0. */
    timeOrigin: number
  }

const { defineProperty } = Object
const { apply } = Reflect
const { isArray } = Array
const { then } = Promise.prototype
const resolvePromise = Promise.resolve.bind(Promise)

/**
 * Installs globals backed by simulated time and the seeded RNG, and removes the built-ins that aren't deterministic.
 * `current` returns the incarnation that is executing.
 */
export function installGlobals(current: () => IncarnationContext): void {
  for (const name of hiddenStandardGlobalNames) Reflect.deleteProperty(globalThis, name)
  delete (Date.prototype as { toTemporalInstant?: unknown }).toTemporalInstant
  const random = () => current().port.random()
  const rejectFeature = (feature: string) => current().rejectFeature(feature)
  labelOpaqueObjects()
  rejectArraysInSetMethods()
  Math.random = random
  const globals = {
    Date: createDate(() => current().now()),
    performance: createPerformance(current),
    crypto: createWebCrypto(random, rejectFeature),
    console: addMissingMethods(
      createConsoleGlobal(() => current().nodeConsole),
      'console',
      'Console',
      rejectFeature,
    ),
    structuredClone: structuredClonePolyfill,
    TextEncoder,
    TextDecoder: class TextDecoder extends StandardDecoder {
      constructor(label = 'utf-8', options = {}) {
        if (!/^utf-?8$/i.test(label)) current().rejectFeature(`TextDecoder's encoding "${label}"`)
        super(label, options)
      }
    },
    ...createTimerGlobals(current),
    queueMicrotask,
  }
  for (const [name, value] of Object.entries(globals)) {
    define(globalThis, name, value)
  }
  for (const [module, names] of Object.entries(lazyGlobalNames)) {
    for (const name of names)
      defineProperty(globalThis, name, {
        get: () => Reflect.get(current().loadModule(module), name),
        set: (value) => define(globalThis, name, value),
        configurable: true,
      })
  }
}

/** Defines a property with the attributes of a built-in's. */
function define(target: object, key: PropertyKey, value: unknown): void {
  defineProperty(target, key, { value, writable: true, configurable: true, enumerable: false })
}

/** Messages hold arrays, so `set.union(array)` is a common mistake. V8 would only say "The .size property is NaN". */
function rejectArraysInSetMethods(): void {
  const names = 'difference intersection isDisjointFrom isSubsetOf isSupersetOf symmetricDifference union'
  for (const name of names.split(' ')) {
    const native = Reflect.get(Set.prototype, name)
    const { [name]: method } = {
      [name](other: unknown) {
        if (isArray(other) && !('size' in other))
          throw new TypeError(`${name} needs a Set, not an array. Pass \`new Set(array)\``)
        return apply(native, this, [other])
      },
    }
    define(Set.prototype, name, method)
  }
}

/** Globals by the module that exports them. Each incarnation loads its own copy on first use. */
const lazyGlobalNames = {
  'abort-controller': [
    'AbortController',
    'AbortSignal',
    'CustomEvent',
    'DOMException',
    'Event',
    'EventTarget',
  ],
  buffer: ['Buffer', 'atob', 'btoa'],
  url: ['URL', 'URLSearchParams'],
}

function createPerformance(current: () => IncarnationContext): object {
  const missing = `addEventListener clearMarks clearMeasures clearResourceTimings dispatchEvent eventLoopUtilization
    getEntries getEntriesByName getEntriesByType mark markResourceTiming measure removeEventListener
    setResourceTimingBufferSize timerify toJSON`
  const performance = {
    now: () => current().uptime(),
    get timeOrigin() {
      return current().timeOrigin
    },
  }
  defineProperty(performance, 'nodeTiming', { get: () => current().rejectFeature('performance.nodeTiming') })
  return addMissingMethods(performance, 'performance', missing, (feature) => current().rejectFeature(feature))
}

function createConsoleGlobal(current: () => NodeConsole): object {
  const names = `log info debug warn error trace dir dirxml table assert group groupCollapsed groupEnd
    count countReset time timeLog timeEnd clear profile profileEnd timeStamp`.split(
    /\s+/,
  ) as (keyof NodeConsole)[]
  return Object.fromEntries(
    names.map((name) => [name, (...args: unknown[]) => apply(current()[name], undefined, args)]),
  )
}

/** An async function would resume without a stack frame, so an infinite microtask loop couldn't be located. */
const queueMicrotask = (callback: () => void) => {
  if (typeof callback !== 'function')
    throw new TypeError(`queueMicrotask needs a function, not ${typeof callback}`)
  apply(then, resolvePromise(), [callback])
}

/** A Date class that reads the current time from `now`. */
function createDate(now: () => number): DateConstructor {
  const NativeDate = Date
  const construct = Reflect.construct
  function SimulatedDate(this: unknown, ...args: unknown[]): unknown {
    if (new.target === undefined) return new NativeDate(now()).toString()
    return construct(NativeDate, args.length === 0 ? [now()] : args, new.target)
  }
  SimulatedDate.now = now
  SimulatedDate.parse = NativeDate.parse
  SimulatedDate.UTC = NativeDate.UTC
  SimulatedDate.prototype = NativeDate.prototype
  defineProperty(SimulatedDate, 'name', { value: 'Date' })
  defineProperty(SimulatedDate, 'length', { value: 7 })
  define(NativeDate.prototype, 'constructor', SimulatedDate)
  return SimulatedDate as unknown as DateConstructor
}
