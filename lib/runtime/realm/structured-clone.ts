import { createTypeError } from './node-errors.ts'

/**
 * Clones plain objects, arrays, Map, Set, Date, RegExp, buffers, views and errors, preserving shared and circular
 * references. Throws on functions, symbols and other uncloneable values (HTML Standard, StructuredSerialize).
 * Node's own returns host objects.
 */
export function structuredClonePolyfill(
  ...args: [value: unknown, options?: { transfer?: Iterable<unknown> }]
): unknown {
  if ((args as unknown[]).length === 0) throw createTypeError('value', 'specified')
  const [value, options] = args
  if (options !== undefined && typeof options !== 'object') throw createTypeError('options', 'an object')
  const transferred = [...(options?.transfer ?? [])]
  const buffers = new Set(transferred.filter((item) => item instanceof ArrayBuffer))
  if (buffers.size < transferred.length || [...buffers].some(({ detached }) => detached))
    throw createCloneError('an item of `transfer`')
  const clone = copy(value, new Map())
  for (const buffer of buffers) buffer.transfer(0)
  return clone
}

type Seen = Map<object, unknown>

function copy(value: unknown, seen: Seen): unknown {
  if (typeof value === 'function' || typeof value === 'symbol') throw createCloneError(`a ${typeof value}`)
  if (typeof value !== 'object' || value === null) return value
  if (seen.has(value)) return seen.get(value)
  const clone = createClone(value, seen)
  seen.set(value, clone)
  if (clone instanceof Map) {
    for (const [key, item] of [...Map.prototype.entries.call(value)])
      clone.set(copy(key, seen), copy(item, seen))
  } else if (clone instanceof Set) {
    for (const item of [...Set.prototype.values.call(value)]) clone.add(copy(item, seen))
  } else if (clone instanceof Error) {
    const cause = Object.getOwnPropertyDescriptor(value, 'cause')
    if (cause !== undefined && 'value' in cause)
      Object.defineProperty(clone, 'cause', {
        value: copy(cause.value, seen),
        writable: true,
        configurable: true,
      })
  } else if (isPlain(clone)) {
    for (const key of Object.keys(value)) {
      const item = copy((value as Record<string, unknown>)[key], seen)
      Object.defineProperty(clone, key, { value: item, writable: true, enumerable: true, configurable: true })
    }
  }
  return clone
}

const uncloneableTag =
  /^(Weak(Map|Set)|Promise|Symbol|(Async)?Generator|\w+ Iterator|Iterator Helper|URL(SearchParams)?)$/

/** Containers start empty, so that they can be registered in `seen` before a cycle leads back to them. */
function createClone(value: object, seen: Seen): object {
  if (Array.isArray(value)) return new Array(value.length)
  if (value instanceof Map) return new Map()
  if (value instanceof Set) return new Set()
  if (value instanceof Date) return new Date(value.getTime())
  if (value instanceof RegExp) return new RegExp(value.source, value.flags)
  if (value instanceof ArrayBuffer) return cloneBuffer(value)
  if (ArrayBuffer.isView(value)) return cloneView(value, copy(value.buffer, seen) as ArrayBuffer)
  if (Error.isError(value)) return cloneError(value)
  if (
    value instanceof Number ||
    value instanceof String ||
    value instanceof Boolean ||
    value instanceof BigInt
  )
    return Object(value.valueOf())
  const tag = Reflect.get(value, Symbol.toStringTag)
  if (uncloneableTag.test(tag)) throw createCloneError(`a ${tag}`)
  return {}
}

function isPlain(clone: object): boolean {
  return Array.isArray(clone) || Object.getPrototypeOf(clone) === Object.prototype
}

function cloneBuffer(buffer: ArrayBuffer): ArrayBuffer {
  if (buffer.detached) throw createCloneError('a detached ArrayBuffer')
  const { byteLength, maxByteLength, resizable } = buffer
  const clone = new ArrayBuffer(byteLength, resizable ? { maxByteLength } : undefined)
  new Uint8Array(clone).set(new Uint8Array(buffer))
  return clone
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
  const isDomException = Reflect.get(error, Symbol.toStringTag) === 'DOMException'
  const Constructor = errorClasses.find(({ name }) => name === error.name) ?? Error
  const message = Object.hasOwn(error, 'message') ? error.message : undefined
  const clone = isDomException ? new DOMException(message, error.name) : new Constructor(message)
  Reflect.set(clone, 'stack', error.stack)
  return clone
}

function createCloneError(description: string): Error {
  return new DOMException(`${description} cannot be cloned`, 'DataCloneError')
}
