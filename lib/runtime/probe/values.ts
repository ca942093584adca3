import { formatChecksum } from '../../common/checksum.ts'

// Reads the program's values without running its code: no getter, iterator, toJSON or proxy trap. The built-ins are
// captured before the program can replace them, and callers must rule out proxies.
const { getOwnPropertyDescriptor, getPrototypeOf, hasOwn, is } = Object
const { call, bind } = Function.prototype
const StringConstructor = String

export const { stringify } = JSON
export const uncurry = bind.bind(call) as <Method>(method: unknown) => Method
const slice = uncurry<(text: string, from: number, to: number) => string>(String.prototype.slice)

const maxTextLength = 200
const maxPrototypeDepth = 8

export type IsProxy = (value: unknown) => boolean

export function isObject(value: unknown): value is object {
  return typeof value === 'object' && value !== null
}

/** Returns undefined for an accessor. */
export function readOwn(object: object, key: string): unknown {
  const property = getOwnPropertyDescriptor(object, key)
  return property !== undefined && hasOwn(property, 'value') ? property.value : undefined
}

function readInherited(object: object, key: string, isProxy: IsProxy): unknown {
  let owner: object | null = object
  for (let depth = 0; depth < maxPrototypeDepth && owner !== null && !isProxy(owner); depth++) {
    if (hasOwn(owner, key)) return readOwn(owner, key)
    owner = getPrototypeOf(owner)
  }
  return undefined
}

function shorten(text: string): string {
  return text.length > maxTextLength ? `${slice(text, 0, maxTextLength)}…` : text
}

/** The checksum keeps long strings apart, both on the screen and as the keys of a recorded collection. */
function formatString(text: string): string {
  if (text.length <= maxTextLength) return stringify(text)
  const head = slice(text, 0, skipLowSurrogate(text, maxTextLength / 2))
  const tail = slice(text, skipLowSurrogate(text, text.length - maxTextLength / 2), text.length)
  return stringify(`${head}…${tail}`) + formatChecksum(text)
}

function skipLowSurrogate(text: string, index: number): number {
  const unit = text[index] as string
  return unit >= '\udc00' && unit <= '\udfff' ? index + 1 : index
}

/** Whether a key is unmistakable without quotes. A regular expression would change the program's `RegExp.$1`. */
export function isPlainKey(key: string): boolean {
  if (key.length > maxTextLength) return false
  let previous = ' '
  for (let index = 0; index < key.length; index++) {
    const unit = key[index] as string
    if (unit < ' ' || unit > '~' || unit === '"' || unit === '`' || unit === '\\') return false
    if (unit === ' ' && (previous === ' ' || previous === ',' || previous === ':')) return false
    previous = unit
  }
  return previous !== ' '
}

export function formatPrimitive(value: unknown): string {
  if (typeof value === 'string') return formatString(value)
  if (typeof value === 'function') return '[Function]'
  if (typeof value === 'bigint') return `${shorten(`${value}`)}n`
  return is(value, -0) ? '-0' : shorten(StringConstructor(value))
}

/** An error's name and message, or else the object's class. */
export function formatValue(value: unknown, isProxy: IsProxy): string {
  if (!isObject(value)) return formatPrimitive(value)
  if (isProxy(value)) return 'Proxy'
  const name = readInherited(value, 'name', isProxy)
  const message = readInherited(value, 'message', isProxy)
  if (typeof name === 'string' && typeof message === 'string') return shorten(`${name}: ${message}`)
  return getClassName(value, isProxy)
}

export function getClassName(object: object, isProxy: IsProxy): string {
  const type = readInherited(object, 'constructor', isProxy)
  const name = typeof type === 'function' && !isProxy(type) ? readOwn(type, 'name') : undefined
  return typeof name === 'string' && name !== '' ? shorten(name) : 'Object'
}
