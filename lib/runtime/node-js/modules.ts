import { formatParts, type Inspector } from '../realm/inspector.ts'
import { addMissingMethods } from '../realm/missing-methods.ts'
import { createEventClasses } from './abort.ts'
import { createBufferModule, createStringDecoderModule } from './buffer.ts'
import { crypto } from './crypto.ts'
import { EventEmitter } from './events.ts'
import { fileURLToPath, pathToFileURL } from './file-urls.ts'
import { host, loadPackage } from './host.ts'
import { timers, timersPromises } from './timers.ts'

/** The names that Node's own modules export, separated by spaces. The build supplies them. */
declare const nodeJsExports: { [module: string]: { functions: string; values: string } }

/** The modules that every program can import. A stdin/stdout program adds those of its process. */
export const moduleFactories: { [name: string]: () => object } = {
  assert: () => loadPackage('assert'),
  'assert/strict': () => Reflect.get(loadModule('assert'), 'strict'),
  buffer: createBufferModule,
  crypto: () => crypto,
  events: () => EventEmitter,
  path: createPathModule,
  perf_hooks: () => ({ performance }),
  stream: () => Reflect.get(loadPackage('readable-stream'), 'Stream'),
  'stream/promises': () => Reflect.get(loadModule('stream'), 'promises'),
  string_decoder: createStringDecoderModule,
  timers: () => ({ ...timers, promises: timersPromises }),
  'timers/promises': () => timersPromises,
  url: () => addLazyExports({ fileURLToPath, pathToFileURL }, 'whatwg-url', ['URL', 'URLSearchParams']),
  util: () => addLazyExports(util, 'util', ['callbackify', 'debuglog', 'deprecate', 'inherits']),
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
  const missing = findMissing(functions).join(' ')
  if (missing !== '') addMissingMethods(exports, name, missing, host.rejectFeature)
  for (const key of findMissing(values))
    defineLazily(exports, key, () => host.rejectFeature(`${name}.${key}`))
  return exports
}

function addLazyExports(exports: object, source: 'whatwg-url' | 'util', keys: string[]): object {
  for (const key of keys) defineLazily(exports, key, () => Reflect.get(loadPackage(source), key))
  return exports
}

export function defineLazily(object: object, key: string, get: () => unknown): void {
  const set = (value: unknown) => Object.defineProperty(object, key, { value, writable: true })
  Object.defineProperty(object, key, { get, set, configurable: true })
}

function createPathModule(): object {
  const path = loadPackage('path-browserify')
  // The package has null here.
  Reflect.deleteProperty(path, 'win32')
  return path
}

type Task = (...args: unknown[]) => unknown

const inspect = (...args: Parameters<Inspector['inspect']>): string => host.getInspector().inspect(...args)
inspect.custom = Symbol.for('nodejs.util.inspect.custom')
// A realm's nodes share the library, so they can't have its settings.
for (const key of ['colors', 'defaultOptions', 'replDefaults', 'styles']) {
  const reject = () => host.rejectFeature(`util.inspect.${key}`)
  Object.defineProperty(inspect, key, { get: reject, set: reject })
}

function promisify(task: unknown): unknown {
  if (task === timers.setTimeout) return timersPromises.setTimeout
  if (task === timers.setImmediate) return timersPromises.setImmediate
  return Reflect.get(Object(task), promisify.custom) ?? Reflect.get(loadPackage('util'), 'promisify')(task)
}
promisify.custom = Symbol.for('nodejs.util.promisify.custom')

/** The checks that the `util` package lacks, or that need V8's help. */
const missingTypeChecks =
  'isCryptoKey isEventTarget isExternal isFloat16Array isKeyObject isModuleNamespaceObject isProxy'
let typeChecks: object | undefined

const util = {
  get types(): object {
    typeChecks ??= addMissingMethods(
      { ...loadPackage<{ types: object }>('util').types },
      'util.types',
      missingTypeChecks,
      host.rejectFeature,
    )
    return typeChecks
  },
  format: (...parts: unknown[]) => formatParts(parts, host.getInspector),
  inspect,
  TextEncoder,
  TextDecoder,
  formatWithOptions: (options: object, ...parts: unknown[]) =>
    host.getInspector().formatWithOptions(options, ...parts),
  isDeepStrictEqual(actual: unknown, expected: unknown, skipsPrototype?: unknown): boolean {
    if (skipsPrototype) host.rejectFeature('the options of util.isDeepStrictEqual')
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
  promisify,
}
