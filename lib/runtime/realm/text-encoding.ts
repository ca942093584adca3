/** A TextEncoder polyfill (WHATWG Encoding). Lone surrogates become U+FFFD. */
export class Utf8Encoder {
  readonly encoding = 'utf-8'

  encode(text = ''): Uint8Array {
    return encodeAscii(`${text}`) ?? this.#encode(`${text}`)
  }

  #encode(text: string): Uint8Array {
    const bytes: number[] = []
    for (const character of text) {
      const raw = character.codePointAt(0) as number
      const codePoint = raw >= 0xd800 && raw <= 0xdfff ? 0xfffd : raw
      if (codePoint < 0x80) bytes.push(codePoint)
      else if (codePoint < 0x800) bytes.push(0xc0 | (codePoint >> 6), continuationByte(codePoint))
      else if (codePoint < 0x10000)
        bytes.push(0xe0 | (codePoint >> 12), continuationByte(codePoint >> 6), continuationByte(codePoint))
      else
        bytes.push(
          0xf0 | (codePoint >> 18),
          continuationByte(codePoint >> 12),
          continuationByte(codePoint >> 6),
          continuationByte(codePoint),
        )
    }
    return new Uint8Array(bytes)
  }
}

/** A TextDecoder polyfill (WHATWG Encoding, "UTF-8 decoder"). Invalid bytes become U+FFFD. */
export class Utf8Decoder {
  readonly encoding = 'utf-8'
  readonly fatal: boolean
  readonly ignoreBOM: boolean
  /** The start of a character that the previous chunk left unfinished. */
  #pending: Uint8Array | undefined
  #hasStarted = false

  constructor(_label = 'utf-8', { fatal = false, ignoreBOM = false } = {}) {
    this.fatal = fatal
    this.ignoreBOM = ignoreBOM
  }

  decode(input: ArrayBuffer | ArrayBufferView = new Uint8Array(), { stream = false } = {}): string {
    const bytes = this.#pending ? Uint8Array.from([...this.#pending, ...toBytes(input)]) : toBytes(input)
    this.#pending = undefined
    const text = decodeAscii(bytes) ?? this.#decode(bytes, stream)
    const skipsBom = !this.ignoreBOM && !this.#hasStarted && text.startsWith('\ufeff')
    this.#hasStarted = stream && (this.#hasStarted || text !== '')
    return skipsBom ? text.slice(1) : text
  }

  #replace(): string {
    if (this.fatal) throw new TypeError('The encoded data was not valid for encoding utf-8')
    return '\ufffd'
  }

  #decode(bytes: Uint8Array, stream: boolean): string {
    let text = ''
    let codePoint = 0
    let start = 0
    let bytesNeeded = 0
    let lowerBound = 0x80
    let upperBound = 0xbf
    for (let index = 0; index < bytes.length; index++) {
      const byte = bytes[index] as number
      if (bytesNeeded === 0) {
        if (byte < 0x80) text += String.fromCharCode(byte)
        else if (byte < 0xc2 || byte > 0xf4) text += this.#replace()
        else {
          start = index
          bytesNeeded = byte >= 0xf0 ? 3 : byte >= 0xe0 ? 2 : 1
          codePoint = byte & (0x3f >> bytesNeeded)
          // Reject overlong encodings, surrogates and code points above U+10FFFF.
          if (byte === 0xe0) lowerBound = 0xa0
          else if (byte === 0xed) upperBound = 0x9f
          else if (byte === 0xf0) lowerBound = 0x90
          else if (byte === 0xf4) upperBound = 0x8f
        }
        continue
      }
      const isValid = byte >= lowerBound && byte <= upperBound
      lowerBound = 0x80
      upperBound = 0xbf
      if (isValid) {
        codePoint = (codePoint << 6) | (byte & 0x3f)
        if (--bytesNeeded === 0) text += String.fromCodePoint(codePoint)
      } else {
        bytesNeeded = 0
        text += this.#replace()
        // This byte may begin the next character.
        index--
      }
    }
    if (bytesNeeded === 0) return text
    if (!stream) return text + this.#replace()
    this.#pending = bytes.slice(start)
    return text
  }
}

// Fast paths for ASCII. Both return undefined for any other input.

function encodeAscii(text: string): Uint8Array | undefined {
  const bytes = new Uint8Array(text.length)
  for (let index = 0; index < text.length; index++) {
    const code = text.charCodeAt(index)
    if (code >= 0x80) return undefined
    bytes[index] = code
  }
  return bytes
}

function decodeAscii(bytes: Uint8Array): string | undefined {
  for (let index = 0; index < bytes.length; index++) if ((bytes[index] as number) >= 0x80) return undefined
  let text = ''
  for (let from = 0; from < bytes.length; from += maxArguments)
    text += apply(fromCharCode, undefined, bytes.subarray(from, from + maxArguments) as unknown as number[])
  return text
}

const { apply } = Reflect
const { fromCharCode } = String
const maxArguments = 4096

function toBytes(input: ArrayBuffer | ArrayBufferView): Uint8Array {
  return ArrayBuffer.isView(input)
    ? new Uint8Array(input.buffer, input.byteOffset, input.byteLength)
    : new Uint8Array(input)
}

function continuationByte(codePoint: number): number {
  return 0x80 | (codePoint & 0x3f)
}
