import { concatBytes } from './machine.ts'

const noBytes = new Uint8Array()

/** Splits a program's output into lines. */
export class LineReader {
  readonly #decode: (bytes: Uint8Array) => string
  readonly #onLine: (line: string) => void
  /** A write can end in the middle of a character. */
  #undecoded = noBytes
  #line = ''

  constructor(decode: (bytes: Uint8Array) => string, onLine: (line: string) => void) {
    this.#decode = decode
    this.#onLine = onLine
  }

  write(bytes: Uint8Array): void {
    const output = concatBytes(this.#undecoded, bytes)
    let end = output.length
    while (end > 0 && (output[end - 1] as number) >= 0x80) end--
    const isWhole = end === output.length
    this.#undecoded = isWhole ? noBytes : output.slice(end)
    const text = this.#decode(isWhole ? output : output.subarray(0, end))
    let start = 0
    for (let newline = text.indexOf('\n'); newline !== -1; newline = text.indexOf('\n', start)) {
      const line = this.#line + text.slice(start, newline)
      this.#line = ''
      start = newline + 1
      this.#onLine(line)
    }
    this.#line += text.slice(start)
  }
}
