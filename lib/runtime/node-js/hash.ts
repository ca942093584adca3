import { addMissingMethods } from '../realm/missing-methods.ts'
import { createTypeError } from '../realm/node-errors.ts'
import { loadBuffer, toBuffer, viewBytes } from './buffer.ts'
import { host } from './host.ts'

type HashOptions = { outputLength?: number }

export function createHash(name: string, options?: HashOptions): Hash {
  if (typeof name !== 'string') throw createTypeError('algorithm', 'a string')
  if (!/^(md5|sha-?1|sha-?256)$/i.test(name)) host.rejectFeature(`the hash algorithm "${name}"`)
  return new Hash(name, '', options)
}

/** Hashing text to hex needs no Buffer, which is slow because every node evaluates its own copy of the package. */
class Hash {
  readonly #algorithm: string
  /** One character per byte, because `host.hash` takes a string. It's undefined after `digest`. */
  #bytes: string | undefined

  constructor(algorithm: string, bytes: string, options: HashOptions | undefined) {
    if (options?.outputLength !== undefined) host.rejectFeature("a hash's `outputLength` option")
    this.#algorithm = algorithm
    this.#bytes = bytes
  }

  update(data: string | ArrayBufferView, encoding?: string): this {
    this.#bytes = this.#getBytes() + encodeInput(data, encoding)
    return this
  }

  copy(options?: HashOptions): Hash {
    return new Hash(this.#algorithm, this.#getBytes(), options)
  }

  digest(encoding?: string): string | Buffer {
    const hex = host.hash(this.#algorithm, this.#getBytes())
    this.#bytes = undefined
    if (encoding === 'hex') return hex
    const digest = toBuffer(hex, 'hex')
    return isEncoding(encoding) ? digest.toString(encoding) : digest
  }

  #getBytes(): string {
    if (this.#bytes !== undefined) return this.#bytes
    throw Object.assign(new Error('Digest already called'), { code: 'ERR_CRYPTO_HASH_FINALIZED' })
  }
}

// In Node.js, a hash is also a stream.
const streamMethods = 'addListener cork destroy end on once pause pipe read resume setEncoding toArray write'
addMissingMethods(Hash.prototype, "crypto's Hash", streamMethods, host.rejectFeature)

/** A hash ignores an unknown encoding. */
const isEncoding = (name: unknown): name is BufferEncoding =>
  typeof name === 'string' && loadBuffer().isEncoding(name)

function encodeInput(data: string | ArrayBufferView, encoding: string | undefined): string {
  if (typeof data !== 'string') return toBuffer(viewBytes(data, 'data')).toString('latin1')
  // Lone surrogates become U+FFFD, as in Node.js.
  if (!isEncoding(encoding)) return unescape(encodeURIComponent(data.toWellFormed()))
  if (encoding === 'hex' && data.length % 2 === 1)
    throw createTypeError('data', 'an even number of hex digits')
  return toBuffer(data, encoding).toString('latin1')
}
