import { md5, sha1 } from '@noble/hashes/legacy.js'
import { sha256 } from '@noble/hashes/sha2.js'
import { toBuffer } from './buffer.ts'
import { host } from './host.ts'

const webcrypto = globalThis.crypto
const algorithms = new Map(Object.entries({ md5, sha1, sha256 }))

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
  randomFillSync(view: Uint8Array, offset = 0, size = view.length - offset) {
    webcrypto.getRandomValues(view.subarray(offset, offset + size))
    return view
  },
}

function createHash(name: string) {
  const algorithm = algorithms.get(name.toLowerCase().replace('-', ''))
  const state = algorithm?.create() ?? host.rejectFeature(`the hash algorithm "${name}"`)
  return {
    update(data: string | Uint8Array, encoding?: BufferEncoding) {
      state.update(toBuffer(data, encoding))
      return this
    },
    digest(encoding?: BufferEncoding) {
      const bytes = toBuffer(state.digest())
      return encoding === undefined ? bytes : bytes.toString(encoding)
    },
  }
}
