import { concatBytes } from './machine.ts'

const noBytes = new Uint8Array()

/** Splits a program's output into lines. Once a line has `maxLength` characters, later writes add nothing to it. */
export class LineReader {
  readonly #decode: (bytes: Uint8Array) => string
  readonly #onLine: (line: string) => void
  readonly #maxLength: number
  /** A write can end in the middle of a character. */
  #undecoded = noBytes
  #line = ''

  constructor(decode: (bytes: Uint8Array) => string, onLine: (line: string) => void, maxLength = Infinity) {
    this.#decode = decode
    this.#onLine = onLine
    this.#maxLength = maxLength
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
    if (this.#line.length < this.#maxLength) this.#line += text.slice(start)
  }

  get hasPartialLine(): boolean {
    return this.#line !== '' || this.#undecoded.length > 0
  }

  /** Ends a last line that has no newline. */
  flush(): void {
    if (this.hasPartialLine) this.write(Uint8Array.of(0x0a))
  }
}
