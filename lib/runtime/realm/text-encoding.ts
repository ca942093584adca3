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
    for (let start = 0; start < bytes.length; ) {
      const length = getSequenceLength(bytes[start] as number)
      let end = start + 1
      while (end < start + length && continuesSequence(bytes, start, end)) end++
      if (end === start + length) text += String.fromCodePoint(readCodePoint(bytes, start, length))
      else if (stream && length > 0 && end === bytes.length) this.#pending = bytes.slice(start)
      else text += this.#replace()
      start = end
    }
    return text
  }
}

/** How many bytes a character has if it starts with `lead`, or 0 if none does. */
function getSequenceLength(lead: number): number {
  if (lead < 0x80) return 1
  if (lead < 0xc2 || lead > 0xf4) return 0
  if (lead < 0xe0) return 2
  return lead < 0xf0 ? 3 : 4
}

/** Whether the byte at `index` can be the next one of the character that begins at `start`. */
function continuesSequence(bytes: Uint8Array, start: number, index: number): boolean {
  const byte = bytes[index]
  if (byte === undefined || byte < 0x80 || byte > 0xbf) return false
  if (index > start + 1) return true
  // The second byte rules out overlong encodings, surrogates and code points above U+10FFFF.
  const lead = bytes[start]
  if (lead === 0xe0) return byte >= 0xa0
  if (lead === 0xed) return byte <= 0x9f
  if (lead === 0xf0) return byte >= 0x90
  if (lead === 0xf4) return byte <= 0x8f
  return true
}

function readCodePoint(bytes: Uint8Array, start: number, length: number): number {
  let codePoint = (bytes[start] as number) & (0xff >> length)
  for (let index = start + 1; index < start + length; index++)
    codePoint = (codePoint << 6) | ((bytes[index] as number) & 0x3f)
  return codePoint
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
