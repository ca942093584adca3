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
const sliceString = Function.prototype.call.bind(String.prototype.slice) as (
  text: string,
  from: number,
  to: number,
) => string

/**
 * Deep-copies a body and rejects values that JSON can't represent. Undefined fields are omitted, as in
 * JSON.stringify. This is much faster than a JSON round trip or structuredClone, and throws only if a getter
 * does. Unchanged array prefixes are sliced from `previous`, an earlier copy.
 */
export function copyBody(
  value: unknown,
  sizeLimit: number,
  factory: JsonFactory = defaultJsonFactory,
  previous?: CopiedObject,
): CopyResult {
  const context: CopyContext = { factory, size: 0, sizeLimit }
  try {
    if (typeof value !== 'object' || value === null || isArray(value))
      throw new CopyFailure(`a message body must be an object with a type, but got ${describeType(value)}`)
    const body = copyObject(value as Record<string, unknown>, context, '', 0, previous) as Body
    if (typeof body.type !== 'string')
      throw new CopyFailure(`type must be a string, but got ${describeType(body.type)}`)
    return { kind: 'copied', body, size: context.size }
  } catch (error) {
    if (error === tooLarge) return { kind: 'too-large' }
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

const tooLarge = new CopyFailure('')

type CopiedObject = { readonly [field: string]: Json | undefined }

type CopyContext = { factory: JsonFactory; size: number; sizeLimit: number }

/** Handles the values that `copyScalar` doesn't, so any number here is non-finite. */
function copyValue(value: unknown, context: CopyContext, path: string, depth: number, previous?: Json): Json {
  switch (typeof value) {
    case 'number':
      throw new CopyFailure(describeNonJson(path, `${value}`))
    case 'boolean':
      addSize(context, 5)
      return value
    case 'object':
      if (value === null) {
        addSize(context, 5)
        return null
      }
      return isArray(value)
        ? copyArray(value, context, path, depth, previous)
        : copyObject(value as Record<string, unknown>, context, path, depth)
    default:
      throw new CopyFailure(describeNonJson(path, describeType(value)))
  }
}

function copyArray(
  array: unknown[],
  context: CopyContext,
  path: string,
  depth: number,
  previous?: Json,
): Json[] {
  if (depth > maxDepth) throw new CopyFailure(describeNonJson(path, tooDeep))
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
    // With the sandbox's frozen prototypes, `push` is eight times faster than assigning past the end. The path is
    // built only on the slow branch.
    copy.push(copyScalar(item, context) ?? copyValue(item, context, `${path}[${index}]`, depth + 1))
  }
  return copy ?? (previous as Json[]).slice(0, length)
}

function copyObject(
  source: Record<string, unknown>,
  context: CopyContext,
  path: string,
  depth: number,
  previous?: CopiedObject,
): { [key: string]: Json } {
  if (depth > maxDepth) throw new CopyFailure(describeNonJson(path, tooDeep))
  const prototype = getPrototypeOf(source)
  if (prototype !== objectPrototype && prototype !== null) {
    throw new CopyFailure(describeNonJson(path, describeInstance(source)))
  }
  addSize(context, 3)
  const copy = context.factory.createObject()
  const names = keys(source)
  for (let index = 0; index < names.length; index++) {
    const key = names[index] as string
    const item = source[key]
    if (item === undefined) continue
    addSize(context, key.length + 3)
    const copied =
      copyScalar(item, context) ??
      copyValue(item, context, path === '' ? key : `${path}.${key}`, depth + 1, previous?.[key])
    // An inherited property may be read-only, or a setter like `__proto__`.
    if (key in copy) defineOwnProperty(copy, key, copied)
    else copy[key] = copied
  }
  return copy
}

/** Checks whether `value` still equals an earlier copy, without copying it again. */
export function matchesCopy(value: unknown, copy: unknown): boolean {
  if (value === copy) return true
  if (typeof value !== 'object' || value === null || typeof copy !== 'object' || copy === null) return false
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
    if (!matchesCopy((value as Record<string, unknown>)[name], (copy as Record<string, unknown>)[name]))
      return false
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

function describeInstance(value: object): string {
  // `constructor` or `name` may be a getter that throws.
  try {
    const name = (value.constructor as { name?: unknown } | undefined)?.name
    if (name === 'Object') return modifiedPrototypeMessage
    return typeof name === 'string' && name !== '' ? `an instance of ${name}` : 'not a plain object'
  } catch {
    return 'not a plain object'
  }
}

/** Describes an object after `object["__proto__"] = value`. */
export const modifiedPrototypeMessage =
  'an object with a modified prototype (for example, from assigning to the key "__proto__")'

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

function describeNonJson(path: string, description: string): string {
  const subject = path === '' ? 'it' : path.length > 40 ? `${sliceString(path, 0, 40)}…` : path
  return `${subject} is ${description}, which is not JSON-serializable`
}

const tooDeep = `more than ${maxDepth} levels deep (or contains itself)`
