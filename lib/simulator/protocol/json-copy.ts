import { describeJsonLoss, isStrayPrototype, strayPrototypeMessage } from './json-loss.ts'
import type { Body, Json } from './message.ts'

/** `size` is the approximate size of the serialized body in bytes. */
export type CopyResult =
  { kind: 'copied'; body: Body; size: number } | { kind: 'invalid'; detail: string } | { kind: 'too-large' }

/** Allocates the copy's objects and arrays, possibly in another realm. */
export type JsonFactory = { createObject(): { [key: string]: Json }; createArray(): Json[] }

export const defaultJsonFactory: JsonFactory = { createObject: () => ({}), createArray: () => [] }

const maxDepth = 100

// Learner code may replace any built-in, so this module captures them early and avoids array iterators.
const { keys, getPrototypeOf, defineProperty, prototype: objectPrototype } = Object
const { isArray } = Array
const { apply } = Reflect
const { toJSON: dateToJson } = Date.prototype
const boxPrototypes = [Number.prototype, String.prototype, Boolean.prototype]
const sliceString = Function.prototype.call.bind(String.prototype.slice) as (
  text: string,
  from: number,
  to: number,
) => string

/**
 * Deep-copies a body as a round trip through JSON would, but rejects it if that would silently lose data. This is much
 * faster than JSON or structuredClone, and throws only if a getter or `toJSON` does. Unchanged array prefixes are sliced
 * from `previous`, an earlier copy.
 */
export function copyBody(
  original: unknown,
  sizeLimit: number,
  factory: JsonFactory = defaultJsonFactory,
  previous?: CopiedObject,
): CopyResult {
  const context: CopyContext = { factory, size: 0, sizeLimit }
  try {
    const value = convert(original, '')
    if (typeof value !== 'object' || value === null || isArray(value))
      throw new CopyFailure(`a message body must be an object with a type, but got ${describeType(value)}`)
    const body = copyObject(value as Record<string, unknown>, context, 0, previous) as Body
    if (typeof body.type !== 'string')
      throw new CopyFailure(`type must be a string, but got ${describeType(body.type)}`)
    return { kind: 'copied', body, size: context.size }
  } catch (error) {
    if (error === tooLarge) return { kind: 'too-large' }
    if (error instanceof InvalidValue) return { kind: 'invalid', detail: describe(error) }
    if (error instanceof CopyFailure) return { kind: 'invalid', detail: error.detail }
    throw error
  }
}

/** Doesn't extend Error, because a program could override `Error[Symbol.hasInstance]`. */
class CopyFailure {
  readonly detail: string

  constructor(detail: string) {
    this.detail = detail
  }
}

/** `detail` says what the value is. Its path is built as the failure leaves each level, so that a valid body needs none. */
class InvalidValue extends CopyFailure {
  path = ''
}

const tooLarge = new CopyFailure('')

type CopiedObject = { readonly [field: string]: Json | undefined }

type CopyContext = { factory: JsonFactory; size: number; sizeLimit: number }

type MayHaveToJson = { toJSON?: unknown }

/** A `toJSON` on `Object.prototype` doesn't count, because it would replace every message. */
function findToJson(value: unknown): ((key: string) => unknown) | undefined {
  const { toJSON } = value as MayHaveToJson
  if (typeof toJSON !== 'function' || toJSON === (objectPrototype as MayHaveToJson).toJSON) return undefined
  return toJSON as (key: string) => unknown
}

/** Returns what JSON.stringify would send in place of `value`. `key` is its name or index in its parent. */
function convert(value: unknown, key: string | number): unknown {
  if (value === null || (typeof value !== 'object' && typeof value !== 'bigint')) return value
  const toJson = findToJson(value)
  if (toJson === undefined) return value
  // The method may belong to a value that was assigned to "__proto__".
  const prototype = getPrototypeOf(value)
  if (prototype !== null && isStrayPrototype(prototype)) throw new InvalidValue(strayPrototypeMessage)
  const converted: unknown = apply(toJson, value, [`${key}`])
  if (converted === null && toJson === dateToJson)
    throw new InvalidValue('an invalid Date, which JSON would send as null. Check how it was computed')
  return converted
}

/** Handles the values that `copyScalar` doesn't. Returns undefined for one that JSON leaves out of an object. */
function copyChild(
  value: unknown,
  key: string | number,
  context: CopyContext,
  depth: number,
  previous?: Json,
): Json | undefined {
  try {
    const converted = convert(value, key)
    // A function in an array or a body is a missing call, but in any other object it's a method.
    const isMethod = typeof converted === 'function' && depth > 1
    const isOmitted = typeof key === 'string' && (converted === undefined || isMethod)
    return isOmitted ? undefined : copyValue(converted, context, depth, previous)
  } catch (error) {
    if (error instanceof InvalidValue)
      error.path = (typeof key === 'string' ? `.${key}` : `[${key}]`) + error.path
    throw error
  }
}

function copyValue(value: unknown, context: CopyContext, depth: number, previous?: Json): Json {
  if (isArray(value)) return copyArray(value, context, depth, previous)
  if (typeof value === 'object' && value !== null)
    return copyObject(value as Record<string, unknown>, context, depth)
  if (typeof value === 'boolean' || value === null) {
    addSize(context, 5)
    return value
  }
  const scalar = copyScalar(value, context)
  if (scalar !== undefined) return scalar
  throw new InvalidValue(describeNonJson(value))
}

function describeNonJson(value: unknown): string {
  switch (typeof value) {
    case 'number':
      return `${value}, which JSON would send as null. Send a finite number`
    case 'undefined':
      return 'undefined, which JSON would change to null. If you mean null, send that'
    case 'function':
      return "a function, which JSON can't represent. Call it, and send the result"
    default:
      return `${describeType(value)}, which JSON can't represent. Send a string or a number`
  }
}

function copyArray(array: unknown[], context: CopyContext, depth: number, previous?: Json): Json[] {
  if (depth > maxDepth) throw new InvalidValue(tooDeep)
  // Count empty arrays too, or shared references could expand exponentially without reaching the limit.
  addSize(context, 3)
  const { length } = array
  // Defer allocation while the array matches the previous copy.
  let copy = isArray(previous) ? undefined : context.factory.createArray()
  for (let index = 0; index < length; index++) {
    const item = array[index]
    if (copy === undefined) {
      const previousItems = previous as Json[]
      if (item === previousItems[index] && copyScalar(item, context) !== undefined) continue
      copy = previousItems.slice(0, index)
    }
    // Gossip consists mostly of numbers. Calls aren't inlined, and would take most of the time.
    if (
      typeof item === 'number' &&
      item !== 0 &&
      item - item === 0 &&
      context.size + 4 <= context.sizeLimit
    ) {
      context.size += 4
      copy.push(item)
      continue
    }
    // With the sandbox's frozen prototypes, `push` is eight times faster than assigning past the end.
    copy.push(copyScalar(item, context) ?? (copyChild(item, index, context, depth + 1) as Json))
  }
  return copy ?? (previous as Json[]).slice(0, length)
}

function copyObject(
  source: Record<string, unknown>,
  context: CopyContext,
  depth: number,
  previous?: CopiedObject,
): Json {
  if (depth > maxDepth) throw new InvalidValue(tooDeep)
  const prototype = getPrototypeOf(source)
  if (prototype !== objectPrototype && prototype !== null) {
    if (
      depth > 0 &&
      (prototype === boxPrototypes[0] || prototype === boxPrototypes[1] || prototype === boxPrototypes[2])
    )
      return copyValue(source.valueOf(), context, depth + 1)
    const loss = isStrayPrototype(prototype) ? strayPrototypeMessage : describeJsonLoss(prototype)
    if (loss !== undefined) throw new InvalidValue(loss)
  }
  addSize(context, 3)
  const copy = context.factory.createObject()
  const names = keys(source)
  for (let index = 0; index < names.length; index++) {
    const key = names[index] as string
    const item = source[key]
    const isMethod = typeof item === 'function' && (prototype !== objectPrototype || key === 'toJSON')
    if (item === undefined || isMethod) continue
    addSize(context, key.length + 3)
    const copied = copyScalar(item, context) ?? copyChild(item, key, context, depth + 1, previous?.[key])
    if (copied === undefined) continue
    // An inherited property may be read-only, or a setter like `__proto__`.
    if (key in copy) defineOwnProperty(copy, key, copied)
    else copy[key] = copied
  }
  return copy
}

/** Checks whether `value` still equals an earlier copy, without copying it again. Only `toJSON` knows what it would return. */
export function matchesCopy(value: unknown, copy: unknown): boolean {
  if (value === copy) return true
  if (typeof value !== 'object' || value === null || typeof copy !== 'object' || copy === null) return false
  if (findToJson(value) !== undefined) return false
  if (isArray(value)) {
    if (!isArray(copy) || value.length !== copy.length) return false
    for (let index = 0; index < value.length; index++) {
      const item: unknown = value[index]
      if (item !== copy[index] && !matchesCopy(item, copy[index])) return false
    }
    return true
  }
  if (isArray(copy) || getPrototypeOf(value) !== objectPrototype) return false
  const names = keys(value)
  if (names.length !== keys(copy).length) return false
  for (let index = 0; index < names.length; index++) {
    const name = names[index] as string
    const item = (value as Record<string, unknown>)[name]
    const copied = (copy as Record<string, unknown>)[name]
    // A copy has no undefined fields, so one here stands in for a field that is gone.
    if (item === undefined || (item !== copied && !matchesCopy(item, copied))) return false
  }
  return true
}

/** Fast path for strings and finite numbers. Returns undefined for anything else. */
function copyScalar(value: unknown, context: CopyContext): string | number | undefined {
  if (typeof value === 'string') context.size += value.length + 3
  else if (typeof value === 'number' && value - value === 0) context.size += 4
  else return undefined
  if (context.size > context.sizeLimit) throw tooLarge
  // Normalize -0, as JSON.stringify does.
  return value === 0 ? 0 : value
}

function addSize(context: CopyContext, bytes: number): void {
  context.size += bytes
  if (context.size > context.sizeLimit) throw tooLarge
}

/** Unlike assignment, this bypasses inherited setters such as `__proto__`. */
export function defineOwnProperty(target: object, key: string, value: Json): void {
  // The null prototype keeps a polluted `Object.prototype` from affecting the descriptor.
  defineProperty(target, key, {
    __proto__: null,
    value,
    enumerable: true,
    configurable: true,
    writable: true,
  } as PropertyDescriptor)
}

function describeType(value: unknown): string {
  switch (typeof value) {
    case 'undefined':
      return 'undefined'
    case 'bigint':
      return 'a BigInt'
    case 'object':
      return value === null ? 'null' : isArray(value) ? 'an array' : 'an object'
    default:
      return `a ${typeof value}`
  }
}

function describe({ path, detail }: InvalidValue): string {
  const subject = path === '' ? 'it' : `${sliceString(path, 1, 41)}${path.length > 41 ? '…' : ''}`
  return `${subject} is ${detail}`
}

const tooDeep = `more than ${maxDepth} levels deep, or contains itself. Send a flatter value`
