import { Buffer } from './buffer.ts'
import { createHash } from './hash.ts'

const randomBytes = (size: number) => {
  const bytes = Buffer.alloc(size)
  return bytes.map(() => Math.floor(Math.random() * 256))
}
const getRandomValues = <View extends ArrayBufferView>(view: View): View => {
  new Uint8Array(view.buffer, view.byteOffset, view.byteLength).set(randomBytes(view.byteLength))
  return view
}

/** A subset of `node:crypto`, backed by the node's seeded RNG. */
export const crypto = {
  createHash,
  randomUUID: globalThis.crypto.randomUUID,
  randomBytes,
  randomInt: (from: number, to?: number) =>
    to === undefined ? Math.floor(Math.random() * from) : from + Math.floor(Math.random() * (to - from)),
  getRandomValues,
  randomFillSync: getRandomValues,
}
