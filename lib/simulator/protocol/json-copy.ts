import type { Body, Json } from './message.ts'

/** A copied body, about as many bytes as `size`; or what is wrong with what was given. */
export type CopyResult =
  | { kind: 'copied'; body: Body; size: number }
  | { kind: 'refused'; problem: string }
  | { kind: 'too-large' }

/** Makes the objects that a copy consists of, which may be those of another realm. */
export type JsonFactory = { createObject(): { [key: string]: Json }; createArray(): Json[] }

export const defaultJsonFactory: JsonFactory = { createObject: () => ({}), createArray: () => [] }

const deepest = 100

// This runs beside a learner's code, which may replace any built-in, so they are taken now, and lists are read by index.
const { keys, getPrototypeOf, defineProperty, prototype: objectPrototype } = Object
const { isArray } = Array
const beginning = Function.prototype.call.bind(String.prototype.slice) as (
  text: string,
  from: number,
  to: number,
) => string

/**
 * Copies a body strictly: only finite numbers, strings, booleans, null, lists and plain objects pass, and a field
 * that is undefined is left out, as JSON.stringify would. Throws only what getters of the body throw. Much faster than
 * a trip through JSON text or structuredClone, and it refuses what those would silently turn into something else.
 * What a list begins with is taken from the copy that was made `before`, where that holds the same.
 */
export function copyBody(
  given: unknown,
  sizeLimit: number,
  maker: JsonFactory = defaultJsonFactory,
  before?: Copy,
): CopyResult {
  const copier: Copier = { maker, size: 0, sizeLimit }
  try {
    if (typeof given !== 'object' || given === null || isArray(given)) throw new Refusal(notABody(given))
    const body = copyObject(given as Record<string, unknown>, copier, '', 0, before) as Body
    if (typeof body.type !== 'string') throw new Refusal(badType(body.type))
    return { kind: 'copied', body, size: copier.size }
  } catch (error) {
    if (error === tooLarge) return { kind: 'too-large' }
    if (error instanceof Refusal) return { kind: 'refused', problem: error.problem }
    throw error
  }
}

/** No Error, for a program may say of those what is an instance of them. */
class Refusal {
  readonly problem: string

  constructor(problem: string) {
    this.problem = problem
  }
}

const tooLarge = new Refusal('')

type Copy = { readonly [field: string]: Json | undefined }

type Copier = { maker: JsonFactory; size: number; sizeLimit: number }

/** Copies what is neither text nor a finite number. */
function copyValue(value: unknown, copier: Copier, path: string, depth: number, before?: Json): Json {
  switch (typeof value) {
    case 'number':
      throw new Refusal(notJson(path, `${value}`))
    case 'boolean':
      grow(copier, 5)
      return value
    case 'object':
      if (value === null) {
        grow(copier, 5)
        return null
      }
      return isArray(value)
        ? copyList(value, copier, path, depth, before)
        : copyObject(value as Record<string, unknown>, copier, path, depth)
    default:
      throw new Refusal(notJson(path, named(value)))
  }
}

function copyList(list: unknown[], copier: Copier, path: string, depth: number, before?: Json): Json[] {
  if (depth > deepest) throw new Refusal(notJson(path, tooDeep))
  // Even an empty one counts, or a few of them, each holding the next one twice, would unfold without end.
  grow(copier, 3)
  const { length } = list
  // As long as the list goes as the one before did, there is nothing to write.
  let copy = isArray(before) ? undefined : copier.maker.createArray()
  for (let index = 0; index < length; index++) {
    const item = list[index]
    if (copy === undefined) {
      const known = before as Json[]
      if (item === known[index] && simple(item, copier) !== undefined) continue
      copy = known.slice(0, index)
    }
    // `push`, for a runner's prototypes are frozen, and there it's eight times as fast as writing past the end.
    // The path is only worth building for a nested value or a failure.
    copy.push(simple(item, copier) ?? copyValue(item, copier, `${path}[${index}]`, depth + 1))
  }
  return copy ?? (before as Json[]).slice(0, length)
}

function copyObject(
  source: Record<string, unknown>,
  copier: Copier,
  path: string,
  depth: number,
  before?: Copy,
): { [key: string]: Json } {
  if (depth > deepest) throw new Refusal(notJson(path, tooDeep))
  const prototype = getPrototypeOf(source)
  if (prototype !== objectPrototype && prototype !== null) {
    throw new Refusal(notJson(path, instanceName(source)))
  }
  grow(copier, 3)
  const copy = copier.maker.createObject()
  const names = keys(source)
  for (let index = 0; index < names.length; index++) {
    const key = names[index] as string
    const item = source[key]
    if (item === undefined) continue
    grow(copier, key.length + 3)
    const copied =
      simple(item, copier) ??
      copyValue(item, copier, path === '' ? key : `${path}.${key}`, depth + 1, before?.[key])
    // What all objects have may be read-only, or a setter as "__proto__" is.
    if (key in copy) defineOwnProperty(copy, key, copied)
    else copy[key] = copied
  }
  return copy
}

/** Whether a value still is what a copy was made of, as far as can be told without making another. */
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

/** The copy of a text or a number, which most things are; undefined for anything else. */
function simple(value: unknown, copier: Copier): string | number | undefined {
  if (typeof value === 'string') copier.size += value.length + 3
  else if (typeof value === 'number' && value - value === 0) copier.size += 4
  else return undefined
  if (copier.size > copier.sizeLimit) throw tooLarge
  // JSON has no minus zero.
  return value === 0 ? 0 : value
}

function grow(copier: Copier, by: number): void {
  copier.size += by
  if (copier.size > copier.sizeLimit) throw tooLarge
}

/** Plain assignment to `__proto__` would change what the object is instead of what it holds. */
export function defineOwnProperty(target: object, key: string, value: Json): void {
  // Without a prototype, for what a program puts on that of all objects would be read as part of this one.
  defineProperty(target, key, {
    __proto__: null,
    value,
    enumerable: true,
    configurable: true,
    writable: true,
  } as PropertyDescriptor)
}

function instanceName(value: object): string {
  // The name is only for the message, so whatever the learner's object does when asked must not matter.
  try {
    const name = (value.constructor as { name?: unknown } | undefined)?.name
    if (name === 'Object') return modifiedPrototypeMessage
    return typeof name === 'string' && name !== '' ? `an instance of ${name}` : 'not a plain object'
  } catch {
    return 'not a plain object'
  }
}

/** What `entries[key] = value` makes of a plain object when the key is "__proto__". */
export const modifiedPrototypeMessage = 'an object whose prototype was set, as the key "__proto__" does'

function named(value: unknown): string {
  switch (typeof value) {
    case 'undefined':
      return 'undefined'
    case 'bigint':
      return 'a BigInt'
    case 'symbol':
      return 'a symbol'
    case 'function':
      return 'a function'
    case 'object':
      return value === null ? 'null' : isArray(value) ? 'a list' : 'an object'
    default:
      return `a ${typeof value}`
  }
}

/** What keeps a value from being sent: where in the message it is, and why. */
function notJson(path: string, what: string): string {
  const place = path === '' ? 'it' : path.length > 40 ? `${beginning(path, 0, 40)}…` : path
  return `${place} is ${what}, which JSON cannot carry`
}

function notABody(given: unknown): string {
  return `a message is an object with a type, and this is ${named(given)}`
}

function badType(type: unknown): string {
  return `type is ${named(type)} and must be a string`
}

const tooDeep = `more than ${deepest} levels deep (or contains itself)`
