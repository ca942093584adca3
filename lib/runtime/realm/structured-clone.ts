/**
 * Clones plain objects, arrays, Map, Set, Date, RegExp, buffers, views and errors, preserving shared and circular
 * references. Throws on functions, symbols and other uncloneable values (HTML Standard, StructuredSerialize).
 * Node's own returns host objects.
 */
export function structuredClonePolyfill<T>(value: T): T {
  return copy(value, new Map()) as T
}

type Seen = Map<object, unknown>

function copy(value: unknown, seen: Seen): unknown {
  if (typeof value === 'function' || typeof value === 'symbol') throw createCloneError(`a ${typeof value}`)
  if (typeof value !== 'object' || value === null) return value
  if (seen.has(value)) return seen.get(value)
  const clone = createClone(value, seen)
  seen.set(value, clone)
  if (value instanceof Map) {
    for (const [key, item] of value) (clone as Map<unknown, unknown>).set(copy(key, seen), copy(item, seen))
  } else if (value instanceof Set) {
    for (const item of value) (clone as Set<unknown>).add(copy(item, seen))
  } else if (isPlain(clone)) {
    for (const key of Object.keys(value)) {
      const item = copy((value as Record<string, unknown>)[key], seen)
      Object.defineProperty(clone, key, { value: item, writable: true, enumerable: true, configurable: true })
    }
  }
  return clone
}

/** Containers start empty, so that they can be registered in `seen` before a cycle leads back to them. */
function createClone(value: object, seen: Seen): object {
  if (Array.isArray(value)) return new Array(value.length)
  if (value instanceof Map) return new Map()
  if (value instanceof Set) return new Set()
  if (value instanceof Date) return new Date(value.getTime())
  if (value instanceof RegExp) return new RegExp(value.source, value.flags)
  if (value instanceof ArrayBuffer) return value.slice(0)
  if (ArrayBuffer.isView(value)) return cloneView(value, copy(value.buffer, seen) as ArrayBuffer)
  if (value instanceof Error) return cloneError(value)
  if (value instanceof Number || value instanceof String || value instanceof Boolean)
    return Object(value.valueOf())
  for (const kind of [WeakMap, WeakSet, Promise]) {
    if (value instanceof kind) throw createCloneError(`a ${kind.name}`)
  }
  return {}
}

function isPlain(clone: object): boolean {
  return Array.isArray(clone) || Object.getPrototypeOf(clone) === Object.prototype
}

type View = new (buffer: ArrayBuffer, offset: number, length: number) => object

function cloneView(view: ArrayBufferView, buffer: ArrayBuffer): object {
  const kind = Object.prototype.toString.call(view).slice('[object '.length, -1)
  const length = view instanceof DataView ? view.byteLength : (view as Uint8Array).length
  const Constructor = (globalThis as unknown as { [kind: string]: View })[kind] as View
  return new Constructor(buffer, view.byteOffset, length)
}

const errorClasses = [EvalError, RangeError, ReferenceError, SyntaxError, TypeError, URIError]

function cloneError(error: Error): Error {
  const Constructor = errorClasses.find((kind) => error instanceof kind) ?? Error
  return new Constructor(error.message)
}

function createCloneError(description: string): TypeError {
  return new TypeError(`${description} cannot be cloned`)
}
