// Reads the program's values without running its code: no getter, iterator, toJSON or proxy trap. The built-ins are
// captured before the program can replace them, and callers must rule out proxies.
const { getOwnPropertyDescriptor, getPrototypeOf, hasOwn, is } = Object
const { call } = Function.prototype
const StringConstructor = String

export const { stringify } = JSON
const slice: (text: string, from: number, to: number) => string = call.bind(String.prototype.slice)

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

export function shorten(text: string): string {
  return text.length > maxTextLength ? `${slice(text, 0, maxTextLength)}…` : text
}

export function formatPrimitive(value: unknown): string {
  if (typeof value === 'string') return stringify(shorten(value))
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
