import { md5, sha1 } from '@noble/hashes/legacy.js'
import { sha256 } from '@noble/hashes/sha2.js'
import { toBuffer } from './buffer.ts'

const algorithms = new Map(Object.entries({ md5, sha1, sha256 }))

/** A subset of Node's `crypto.createHash`. */
export function createHash(name: string) {
  const state = algorithms.get(name.toLowerCase().replace('-', ''))?.create()
  if (state === undefined) throw new TypeError(`the sandbox supports md5, sha1 and sha256, but not "${name}"`)
  return {
    update(data: string | Uint8Array) {
      state.update(toBuffer(data))
      return this
    },
    digest(encoding?: string) {
      const bytes = toBuffer(state.digest())
      return encoding === undefined ? bytes : bytes.toString(encoding)
    },
  }
}
