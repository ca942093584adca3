import { addMissingMethods, type RejectFeature } from './missing-methods.ts'
import { createTypeError } from './node-errors.ts'

export const maxRandomValuesBytes = 65_536
const subtleNames = `decapsulateBits decapsulateKey decrypt deriveBits deriveKey digest encapsulateBits encapsulateKey
  encrypt exportKey generateKey getPublicKey importKey sign unwrapKey verify wrapKey`

/** The global `crypto`, backed by the node's seeded RNG. */
export function createWebCrypto(random: () => number, rejectFeature: RejectFeature): object {
  return {
    randomUUID: () => randomUUID(random),
    getRandomValues(view: ArrayBufferView): ArrayBufferView {
      if (!ArrayBuffer.isView(view)) throw createTypeError('typedArray', 'a typed array')
      if (!/Int|Uint/.test(Object.prototype.toString.call(view)))
        throw new DOMException('The data argument must be an integer-type TypedArray', 'TypeMismatchError')
      if (view.byteLength > maxRandomValuesBytes)
        throw new DOMException('The requested length exceeds 65,536 bytes', 'QuotaExceededError')
      const bytes = new Uint8Array(view.buffer, view.byteOffset, view.byteLength)
      for (let index = 0; index < bytes.length; index++) bytes[index] = random() * 256
      return view
    },
    subtle: addMissingMethods({}, 'crypto.subtle', subtleNames, rejectFeature),
  }
}

/** A version 4 UUID (RFC 9562). A library would draw from the RNG in another order, which would change saved runs. */
function randomUUID(random: () => number): string {
  let text = ''
  for (let index = 0; index < 36; index++) {
    if (index === 8 || index === 13 || index === 18 || index === 23) text += '-'
    else if (index === 14) text += '4'
    else if (index === 19) text += '89ab'[Math.floor(random() * 4)]
    else text += '0123456789abcdef'[Math.floor(random() * 16)]
  }
  return text
}
