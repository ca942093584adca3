// The standard built-ins that Node.js 20 lacks. newer-methods.json lists the methods by owner, each with its `length`.
// Where V8 has a method, it handles only calls that are clearly valid. core-js gets the rest, so that an error has the
// same message on every version.

import newerMethods from '../program/newer-methods.json'
import type { CoreJsBundleName, LibraryLoader } from './bridge.ts'
import { findValidCallTest } from './valid-calls.ts'

type Method = (this: unknown, ...args: unknown[]) => unknown
type Loaders = { [method: string]: () => Method }

// Captured before the learner's code can replace them.
const { create, defineProperty, getPrototypeOf } = Object
const { apply } = Reflect
const { isArray } = Array
const TypeErrorConstructor = TypeError

let bundles: { [owner: string]: Loaders } = create(null)
let polyfills: { [path: string]: Method } = create(null)
let isLoading = false

/** Each method loads its polyfill when it's first called, which doesn't modify the realm. */
export function installNewerBuiltIns(load: (name: CoreJsBundleName) => ReturnType<LibraryLoader>): void {
  function loadPolyfill(owner: string, name: string): Method {
    // core-js tests the existing method as it loads, and catches this error.
    if (isLoading) throw new TypeErrorConstructor(`${name} is still loading`)
    isLoading = true
    try {
      if (bundles[owner] === undefined) {
        const exports = create(null)
        load(`core-js/${owner}`)(undefined, exports)
        bundles[owner] = exports
      }
      return bundles[owner]?.[name]?.() as Method
    } catch (error) {
      // A stack overflow can leave a module half evaluated.
      delete bundles[owner]
      throw error
    } finally {
      isLoading = false
    }
  }

  installIterator()
  for (const [owner, methods] of Object.entries(newerMethods)) {
    const target = owner.split('.').reduce<object>((object, key) => Reflect.get(object, key), globalThis)
    for (const [name, length] of Object.entries(methods)) {
      const path = `${owner}.${name}`
      const native: Method | undefined = Reflect.get(target, name)
      const isValidCall = findValidCallTest(owner, name)
      const { [name]: method } = {
        [name](...args: unknown[]) {
          if (native !== undefined && isValidCall?.(this, args)) return apply(native, this, args)
          if (owner === 'Set.prototype') rejectArray(name, args[0])
          polyfills[path] ??= loadPolyfill(owner, name)
          return apply(polyfills[path], this, args)
        },
      }
      define(target, name, defineProperty(method, 'length', { value: length }))
    }
  }
}

/** Call between runs, because polyfills hold on to built-ins that the program may have replaced temporarily. */
export function unloadPolyfills(): void {
  bundles = create(null)
  polyfills = create(null)
}

/** Messages hold arrays, so this is a common mistake. core-js would only say "Invalid size". */
function rejectArray(method: string, other: unknown): void {
  if (isArray(other) && !('size' in other))
    throw new TypeErrorConstructor(`${method} needs a Set, not an array. Pass \`new Set(array)\``)
}

/** These parts can be observed without a call, so they can't load lazily. */
function installIterator(): void {
  const prototype = getPrototypeOf(getPrototypeOf([].values()))
  const asyncPrototype = getPrototypeOf(getPrototypeOf(async function* () {}).prototype)
  function Iterator() {
    if (new.target === undefined || new.target === Iterator)
      throw new TypeErrorConstructor('Iterator is an abstract class. Extend it, or call `Iterator.from`')
  }
  Iterator.prototype = prototype
  define(globalThis, 'Iterator', Iterator)
  defineAccessor(prototype, 'constructor', Iterator)
  defineAccessor(prototype, Symbol.toStringTag, 'Iterator')
  // esbuild's transform of `using` also needs these symbols.
  for (const name of ['dispose', 'asyncDispose'])
    if (!(name in Symbol)) defineProperty(Symbol, name, { value: Symbol.for(`Symbol.${name}`) })
  define(prototype, Symbol.dispose, function (this: Iterator<unknown>) {
    this.return?.()
  })
  define(asyncPrototype, Symbol.asyncDispose, async function (this: AsyncIterator<unknown>) {
    await this.return?.()
  })
}

/** The standard makes these properties accessors, which affects how `console.log` names an iterator. */
function defineAccessor(prototype: object, key: PropertyKey, value: unknown): void {
  defineProperty(prototype, key, {
    get: () => value,
    set(replacement) {
      define(this, key, replacement)
    },
    configurable: true,
  })
}

/** Defines a property with the attributes of a built-in's. */
export function define(target: object, key: PropertyKey, value: unknown): void {
  defineProperty(target, key, { value, writable: true, configurable: true, enumerable: false })
}
