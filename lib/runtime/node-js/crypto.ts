import { toBuffer } from './buffer.ts'
import { host } from './host.ts'

const webcrypto = globalThis.crypto
const algorithms = ['md5', 'sha1', 'sha256']

/** A subset of `node:crypto`, backed by the node's seeded RNG. */
export const crypto = {
  ...webcrypto,
  webcrypto,
  createHash,
  randomBytes(size: number, callback?: (error: null, bytes: Buffer) => void) {
    const bytes = webcrypto.getRandomValues(toBuffer(new Uint8Array(size)))
    return callback === undefined ? bytes : queueMicrotask(() => callback(null, bytes))
  },
  randomInt: (from: number, to?: number) =>
    to === undefined ? Math.floor(Math.random() * from) : from + Math.floor(Math.random() * (to - from)),
  randomFillSync(view: Uint8Array<ArrayBuffer>, offset = 0, size = view.length - offset) {
    webcrypto.getRandomValues(view.subarray(offset, offset + size))
    return view
  },
}

/** Hashing text to hex needs no Buffer, which is slow because every node evaluates its own copy of the package. */
function createHash(name: string) {
  const algorithm = name.toLowerCase().replace('-', '')
  if (!algorithms.includes(algorithm)) host.rejectFeature(`the hash algorithm "${name}"`)
  let bytes = ''
  return {
    update(data: string | Uint8Array, encoding?: BufferEncoding) {
      const isText = typeof data === 'string' && encoding === undefined
      bytes += isText ? encodeUtf8(data) : toBuffer(data, encoding).toString('latin1')
      return this
    },
    digest(encoding?: BufferEncoding) {
      const hex = host.hash(algorithm, bytes)
      if (encoding === 'hex') return hex
      const digest = toBuffer(hex, 'hex')
      return encoding === undefined ? digest : digest.toString(encoding)
    },
  }
}

/** Returns one character per byte, because `host.hash` takes a string. Lone surrogates become U+FFFD, as in Node.js. */
const encodeUtf8 = (text: string) => unescape(encodeURIComponent(text.toWellFormed()))
