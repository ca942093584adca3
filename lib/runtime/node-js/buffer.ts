import { addMissingMethods } from '../realm/missing-methods.ts'
import { createTypeError } from '../realm/node-errors.ts'
import { host, loadPackage } from './host.ts'

type BufferModule = typeof import('node:buffer')
type Method = (this: Buffer, ...args: unknown[]) => unknown

export const loadBuffer = (): typeof Buffer => (host.loadModule('buffer') as BufferModule).Buffer

export const toBuffer = (input: string | Uint8Array, encoding?: BufferEncoding): Buffer<ArrayBuffer> =>
  loadBuffer().from(input as string, encoding)

/** The memory behind a typed array or a DataView. `name` is the argument's, for the error. */
export function viewBytes(view: unknown, name: string): Uint8Array {
  if (!ArrayBuffer.isView(view)) throw createTypeError(name, 'a Buffer, a typed array or a DataView')
  return new Uint8Array(view.buffer, view.byteOffset, view.byteLength)
}

/** The `buffer` package, extended where test/runtime/sandbox/node-js.slow.test.ts found that it differs from Node.js. */
export function createBufferModule(): object {
  const exports = loadPackage<BufferModule>('buffer')
  const { Buffer } = exports
  const { prototype } = Buffer
  const { from, byteLength } = Buffer as unknown as { from: Method; byteLength: Method }
  Object.assign(Buffer, { from: adaptEncoding(from), byteLength: adaptEncoding(byteLength, false) })
  addMissingMethods(Buffer, 'Buffer', 'copyBytesFrom', host.rejectFeature)
  Buffer.of = (...bytes) => Buffer.from(bytes)
  for (const name of Object.keys(prototype).filter((key) => key.includes('BigUInt')))
    prototype[name.replace('UInt', 'Uint')] = prototype[name]
  // The package takes only a Buffer where Node.js takes any Uint8Array.
  for (const name of ['copy', 'equals', 'fill', 'indexOf', 'lastIndexOf']) {
    const method: Method = prototype[name]
    prototype[name] = function (this: Buffer, other: unknown, ...rest: unknown[]) {
      const isPlainArray = other instanceof Uint8Array && !(other instanceof Buffer)
      return method.call(
        this,
        isPlainArray ? Buffer.from(other.buffer, other.byteOffset, other.length) : other,
        ...rest,
      )
    }
  }
  for (const name of ['write', 'fill']) prototype[name] = adaptEncoding(prototype[name])
  for (const name of ['indexOf', 'lastIndexOf']) {
    const search = adaptEncoding(prototype[name])
    prototype[name] = function (
      this: Buffer,
      needle: string | Uint8Array,
      offset: unknown,
      encoding: unknown,
    ) {
      if (needle?.length !== 0) return search.call(this, needle, offset, encoding)
      // The package never finds an empty needle.
      if (typeof offset !== 'number' || Number.isNaN(offset)) return name === 'indexOf' ? 0 : this.length
      return this.subarray(0, offset).length
    }
  }
  const { isEncoding } = Buffer
  Buffer.isEncoding = (name): name is BufferEncoding => isBase64Url(name) || isEncoding(name)
  const { toString: decode } = prototype
  prototype.toString = function (this: Buffer, encoding = 'utf8', start = 0, end = this.length) {
    if (encoding === null) throw createTypeError('encoding', 'a string')
    // The package replaces each byte of a truncated character, and Node.js replaces the character.
    if (/^utf-?8$/i.test(encoding)) return utf8.decode(this.subarray(Math.max(start, 0), Math.max(end, 0)))
    if (!isBase64Url(encoding)) return decode.call(this, encoding, start, end)
    return this.toString('base64', start, end).replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '')
  }
  prototype.toLocaleString = prototype.toString
  return { Buffer, atob, btoa, kMaxLength: Number.MAX_SAFE_INTEGER }
}

const isBase64Url = (encoding: unknown) => typeof encoding === 'string' && /^base64url$/i.test(encoding)

/** Adapts a method whose first argument is data, and whose last may be an encoding. */
function adaptEncoding(method: Method, readsData = true): Method {
  return function (data, ...rest) {
    // The package reads "9x" as a byte, where Node.js stops.
    const isHex = readsData && typeof data === 'string' && rest.some((arg) => /^hex$/i.test(`${arg}`))
    // It decodes both base64 alphabets, but knows only one name.
    const args = rest.map((arg) => (isBase64Url(arg) ? 'base64' : arg))
    return method.call(this, isHex ? data.replace(/[^\da-f].*/is, '') : data, ...args)
  }
}

export function createStringDecoderModule(): object {
  const { StringDecoder: Base } = loadPackage<typeof import('node:string_decoder')>('string_decoder')
  const construct = (target: typeof Base, args: unknown[], newTarget: NewableFunction) =>
    isBase64Url(args[0])
      ? host.rejectFeature('the encoding "base64url" in a stream')
      : Reflect.construct(target, args, newTarget)
  return { StringDecoder: new Proxy(Base, { construct }) }
}

const utf8 = new TextDecoder('utf-8', { ignoreBOM: true })

/** The `buffer` package lacks `btoa` and `atob`, and Node's own throw host errors. */
function btoa(...args: unknown[]): string {
  const data = readText(args)
  if (/[^\0-\xff]/.test(data)) throw new DOMException('Invalid character', 'InvalidCharacterError')
  return toBuffer(data, 'latin1').toString('base64')
}

function atob(...args: unknown[]): string {
  const padded = readText(args).replace(/[\t\n\f\r ]/g, '')
  const text = padded.length % 4 === 0 ? padded.replace(/==?$/, '') : padded
  if (text.length % 4 === 1 || /[^A-Za-z0-9+/]/.test(text))
    throw new DOMException('The string to be decoded is not correctly encoded.', 'InvalidCharacterError')
  return toBuffer(text, 'base64').toString('latin1')
}

function readText(args: unknown[]): string {
  if (args.length === 0) throw createTypeError('data', 'specified')
  return `${args[0]}`
}

/** Decodes a stream's chunks, which may end in the middle of a character. */
export function createChunkDecoder(): (chunk: string | Uint8Array) => string {
  const decoder = new TextDecoder('utf-8', { ignoreBOM: true })
  return (chunk) => (typeof chunk === 'string' ? chunk : decoder.decode(chunk, { stream: true }))
}
