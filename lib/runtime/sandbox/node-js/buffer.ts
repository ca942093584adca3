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
        return toBase64(this)
      default:
        throw new TypeError(`the sandbox's Buffer supports "utf8", "hex" and "base64", but not "${encoding}"`)
    }
  }

  override indexOf(value: number | string, from?: number): number {
    return super.indexOf(typeof value === 'string' ? value.charCodeAt(0) : value, from)
  }

  readUInt16BE(offset = 0): number {
    return toDataView(this).getUint16(offset)
  }

  readUInt32BE(offset = 0): number {
    return toDataView(this).getUint32(offset)
  }

  readUInt32LE(offset = 0): number {
    return toDataView(this).getUint32(offset, true)
  }

  readInt32BE(offset = 0): number {
    return toDataView(this).getInt32(offset)
  }

  readBigUInt64BE(offset = 0): bigint {
    return toDataView(this).getBigUint64(offset)
  }

  toJSON(): object {
    return { type: 'Buffer', data: Array.from(this) }
  }
}

const toDataView = ({ buffer, byteOffset, length }: Uint8Array) => new DataView(buffer, byteOffset, length)

const alphabet = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/'

function toBase64(bytes: Uint8Array): string {
  const bits = Array.from(bytes, (byte) => byte.toString(2).padStart(8, '0')).join('')
  const text = bits.replace(/.{1,6}/g, (sextet) => alphabet.charAt(Number.parseInt(sextet.padEnd(6, '0'), 2)))
  return text.padEnd(4 * Math.ceil(text.length / 4), '=')
}

export function toBuffer(input: string | ArrayLike<number>, encoding = 'utf8'): Bytes {
  if (typeof input !== 'string') return new Bytes(input)
  if (encoding === 'hex') return parseBytes(input, /../g, 16)
  if (encoding !== 'base64') return new Bytes(encoder.encode(input))
  const sextets = Array.from(input.replaceAll('=', ''), (character) =>
    alphabet.indexOf(character).toString(2).padStart(6, '0'),
  )
  return parseBytes(sextets.join(''), /.{8}/g, 2)
}

const parseBytes = (text: string, bytePattern: RegExp, base: number) =>
  new Bytes((text.match(bytePattern) ?? []).map((digits) => Number.parseInt(digits, base)))

/** A subset of Node's Buffer. */
export const Buffer = Object.assign(Bytes, {
  from: toBuffer,
  alloc: (size: number) => new Bytes(size),
  isBuffer: (input: unknown) => input instanceof Bytes,
  byteLength: (input: string) => encoder.encode(input).length,
  concat(list: Uint8Array[]): Bytes {
    const result = new Bytes(list.reduce((sum, { length }) => sum + length, 0))
    let offset = 0
    for (const part of list) {
      result.set(part, offset)
      offset += part.length
    }
    return result
  },
})
