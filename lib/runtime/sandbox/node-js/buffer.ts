import { Utf8Decoder, Utf8Encoder } from '../realm/text-encoding.ts'

const encoder = new Utf8Encoder()
const decoder = new Utf8Decoder()

class Bytes extends Uint8Array {
  override toString(encoding = 'utf8'): string {
    switch (encoding.toLowerCase()) {
      case 'utf8':
      case 'utf-8':
        return decoder.decode(this)
      case 'hex':
        return Array.from(this, (byte) => byte.toString(16).padStart(2, '0')).join('')
      case 'base64':
        return base64Of(this)
      default:
        throw new TypeError(`a Buffer knows only "utf8", "hex" and "base64" here, not "${encoding}"`)
    }
  }

  override indexOf(sought: number | string, from?: number): number {
    return super.indexOf(typeof sought === 'string' ? sought.charCodeAt(0) : sought, from)
  }

  toJSON(): object {
    return { type: 'Buffer', data: Array.from(this) }
  }
}

const alphabet = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/'

function base64Of(bytes: Uint8Array): string {
  const bits = Array.from(bytes, (byte) => byte.toString(2).padStart(8, '0')).join('')
  const text = bits.replace(/.{1,6}/g, (six) => alphabet.charAt(Number.parseInt(six.padEnd(6, '0'), 2)))
  return text.padEnd(4 * Math.ceil(text.length / 4), '=')
}

export function toBuffer(given: string | ArrayLike<number>, encoding = 'utf8'): Bytes {
  if (typeof given !== 'string') return new Bytes(given)
  if (encoding === 'hex') return digitsOf(given, /../g, 16)
  if (encoding !== 'base64') return new Bytes(encoder.encode(given))
  const sixes = Array.from(given.replaceAll('=', ''), (one) =>
    alphabet.indexOf(one).toString(2).padStart(6, '0'),
  )
  return digitsOf(sixes.join(''), /.{8}/g, 2)
}

const digitsOf = (text: string, byte: RegExp, base: number) =>
  new Bytes((text.match(byte) ?? []).map((digits) => Number.parseInt(digits, base)))

/** Node's Buffer: bytes that are mostly text. */
export const Buffer = Object.assign(Bytes, {
  from: toBuffer,
  alloc: (size: number) => new Bytes(size),
  isBuffer: (given: unknown) => given instanceof Bytes,
  byteLength: (given: string) => encoder.encode(given).length,
  concat(list: Uint8Array[]): Bytes {
    const all = new Bytes(list.reduce((sum, { length }) => sum + length, 0))
    let place = 0
    for (const part of list) {
      all.set(part, place)
      place += part.length
    }
    return all
  },
})
