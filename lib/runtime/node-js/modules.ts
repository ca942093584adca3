import { formatParts, type Inspector } from '../realm/inspector.ts'
import { type AbortOptions, createEventClasses, rejectOnAbort } from './abort.ts'
import { createBufferModule, createStringDecoderModule } from './buffer.ts'
import { crypto } from './crypto.ts'
import { EventEmitter } from './events.ts'
import { host, loadPackage } from './host.ts'

const timers = { setTimeout, setInterval, setImmediate, clearTimeout, clearInterval, clearImmediate }

const waitFor = (schedule: (wake: () => void) => unknown, value?: unknown, options: AbortOptions = {}) =>
  new Promise((resolve, reject) => {
    const timer = schedule(() => {
      ignoreAbort()
      resolve(value)
    })
    const ignoreAbort = rejectOnAbort(options, (error) => {
      timers.clearTimeout(timer as number)
      reject(error)
    })
  })

const sleep = (ms?: number, value?: unknown, options?: AbortOptions) =>
  waitFor((wake) => timers.setTimeout(wake, ms), value, options)

const timersPromises = {
  setTimeout: sleep,
  setImmediate: (value?: unknown, options?: AbortOptions) => waitFor(timers.setImmediate, value, options),
  async *setInterval(ms?: number, value?: unknown, options?: AbortOptions) {
    for (;;) yield await sleep(ms, value, options)
  },
  scheduler: {
    wait: (ms?: number, options?: AbortOptions) => sleep(ms, undefined, options),
    yield: () => waitFor(timers.setImmediate),
  },
}

/** The names that Node's own modules export, separated by spaces. The build supplies them. */
declare const nodeJsExports: { [module: string]: { functions: string; values: string } }

/** The modules that every program can import. A stdin/stdout program adds those of its process. */
export const moduleFactories: { [name: string]: () => object } = {
  assert: () => loadPackage('assert'),
  'assert/strict': () => Reflect.get(loadModule('assert'), 'strict'),
  buffer: createBufferModule,
  crypto: () => crypto,
  events: () => EventEmitter,
  path: () => loadPackage('path-browserify'),
  perf_hooks: () => ({ performance }),
  stream: () => Reflect.get(loadPackage('readable-stream'), 'Stream'),
  'stream/promises': () => Reflect.get(loadModule('stream'), 'promises'),
  string_decoder: createStringDecoderModule,
  timers: () => ({ ...timers, promises: timersPromises }),
  'timers/promises': () => timersPromises,
  url: () => addLazyExports(url, 'whatwg-url', ['URL', 'URLSearchParams']),
  util: () => addLazyExports(util, 'util', ['callbackify', 'debuglog', 'deprecate', 'inherits', 'types']),
  // Programs reach these classes through globals. readable-stream imports them under this name.
  'abort-controller': createEventClasses,
}

const modules = new Map<string, object>()

export function loadModule(name: string): object {
  const exports = modules.get(name) ?? rejectMissingExports(name, (moduleFactories[name] as () => object)())
  modules.set(name, exports)
  return exports
}

/** Otherwise, a missing export would be undefined, and the resulting TypeError would look like the program's bug. */
function rejectMissingExports(name: string, exports: object): object {
  const { functions = '', values = '' } = nodeJsExports[name] ?? {}
  const findMissing = (keys: string) => keys.split(' ').filter((key) => key !== '' && !(key in exports))
  const createStub = (key: string) =>
    // Not an arrow function, because it may stand for a class.
    function unsupported() {
      host.rejectFeature(`${name}.${key}`)
    }
  for (const key of findMissing(functions)) Reflect.set(exports, key, createStub(key))
  for (const key of findMissing(values)) defineLazily(exports, key, createStub(key))
  return exports
}

function addLazyExports(exports: object, source: 'whatwg-url' | 'util', keys: string[]): object {
  for (const key of keys) defineLazily(exports, key, () => Reflect.get(loadPackage(source), key))
  return exports
}

function defineLazily(object: object, key: string, get: () => unknown): void {
  const set = (value: unknown) => Object.defineProperty(object, key, { value, writable: true })
  Object.defineProperty(object, key, { get, set, configurable: true })
}

const url = {
  fileURLToPath: (address: string | URL) => decodeURIComponent(`${address}`.replace('file://', '')),
  pathToFileURL: (name: string) => new URL(name, 'file:///'),
}

type Task = (...args: unknown[]) => unknown

const util = {
  format: (...parts: unknown[]) => formatParts(parts, host.getInspector),
  inspect: Object.assign(
    (...args: Parameters<Inspector['inspect']>) => host.getInspector().inspect(...args),
    {
      custom: Symbol.for('nodejs.util.inspect.custom'),
    },
  ),
  TextEncoder,
  TextDecoder,
  formatWithOptions: (options: object, ...parts: unknown[]) =>
    host.getInspector().formatWithOptions(options, ...parts),
  isDeepStrictEqual(actual: unknown, expected: unknown): boolean {
    const { deepStrictEqual } = loadModule('assert') as { deepStrictEqual: Task }
    const difference = new Error()
    try {
      deepStrictEqual(actual, expected, difference)
      return true
    } catch (error) {
      if (error === difference) return false
      throw error
    }
  },
  promisify(task: unknown) {
    if (task === timers.setTimeout) return timersPromises.setTimeout
    if (task === timers.setImmediate) return timersPromises.setImmediate
    return Reflect.get(loadPackage('util'), 'promisify')(task)
  },
}
