import { Utf8Decoder } from '../realm/text-encoding.ts'
import { host, loadPackage } from './host.ts'

type BufferModule = typeof import('node:buffer')
type Method = (this: Buffer, ...args: unknown[]) => unknown

export const toBuffer = (input: string | Uint8Array, encoding?: BufferEncoding): Buffer =>
  (host.loadModule('buffer') as BufferModule).Buffer.from(input as string, encoding)

/** The `buffer` package, extended where test/runtime/sandbox/node-js.test.ts found that it differs from Node.js. */
export function createBufferModule(): object {
  const exports = loadPackage<BufferModule>('buffer')
  const { Buffer } = exports
  const { prototype } = Buffer
  const isBase64Url = (encoding: unknown) => typeof encoding === 'string' && /^base64url$/i.test(encoding)
  // The package decodes both base64 alphabets, but knows only one name. An encoding never comes first.
  const acceptBase64Url = (method: Method): Method =>
    function (...args) {
      return method.apply(
        this,
        args.map((arg, index) => (index > 0 && isBase64Url(arg) ? 'base64' : arg)),
      )
    }
  for (const name of ['from', 'byteLength'])
    Reflect.set(Buffer, name, acceptBase64Url(Reflect.get(Buffer, name)))
  for (const name of ['write', 'fill', 'indexOf', 'lastIndexOf'])
    prototype[name] = acceptBase64Url(prototype[name])
  const { isEncoding } = Buffer
  Buffer.isEncoding = (name): name is BufferEncoding => isBase64Url(name) || isEncoding(name)
  const { toString: decode } = prototype
  prototype.toString = function (this: Buffer, encoding = 'utf8', start = 0, end = this.length) {
    // The package replaces each byte of a truncated character, and Node.js replaces the character.
    if (/^utf-?8$/i.test(encoding)) return utf8.decode(this.subarray(Math.max(start, 0), Math.max(end, 0)))
    if (!isBase64Url(encoding)) return decode.call(this, encoding, start, end)
    return this.toString('base64', start, end).replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '')
  }
  return { ...exports, atob, btoa }
}

const utf8 = new Utf8Decoder('utf-8', { ignoreBOM: true })

function btoa(data: unknown): string {
  if (/[^\0-\xff]/.test(`${data}`)) throw new DOMException('Invalid character', 'InvalidCharacterError')
  return toBuffer(`${data}`, 'latin1').toString('base64')
}

function atob(data: unknown): string {
  const padded = `${data}`.replace(/[\t\n\f\r ]/g, '')
  const text = padded.length % 4 === 0 ? padded.replace(/==?$/, '') : padded
  if (text.length % 4 === 1 || /[^A-Za-z0-9+/]/.test(text))
    throw new DOMException('The string to be decoded is not correctly encoded.', 'InvalidCharacterError')
  return toBuffer(text, 'base64').toString('latin1')
}

/** Decodes a stream's chunks, which may end in the middle of a character. */
export function createChunkDecoder(): (chunk: string | Uint8Array) => string {
  const decoder = new Utf8Decoder('utf-8', { ignoreBOM: true })
  return (chunk) => (typeof chunk === 'string' ? chunk : decoder.decode(chunk, { stream: true }))
}
