// The format is in https://webassembly.github.io/spec/core/binary.

export const op = {
  block: 0x02,
  loop: 0x03,
  if: 0x04,
  end: 0x0b,
  br: 0x0c,
  brTable: 0x0e,
  localGet: 0x20,
  localSet: 0x21,
  globalGet: 0x23,
  i32Const: 0x41,
  f32Const: 0x43,
  f64Const: 0x44,
  /** The next byte selects the instruction. */
  prefixed: 0xfc,
}

/** By opcode, how many numbers follow it. */
const operandCounts = new Int8Array(0xfd00).fill(-1)
for (const [first, last, count] of [
  [0x00, 0x01, 0], // unreachable, nop
  [0x02, 0x04, 1], // block, loop, if
  [0x05, 0x05, 0], // else
  [0x0c, 0x0d, 1], // br, br_if
  [0x0f, 0x0f, 0], // return
  [0x10, 0x10, 1], // call
  [0x11, 0x11, 2], // call_indirect
  [0x1a, 0x1b, 0], // drop, select
  [0x20, 0x24, 1], // locals and globals
  [0x28, 0x3e, 2], // loads and stores
  [0x3f, 0x42, 1], // memory.size, memory.grow and integer constants
  [0x45, 0xc4, 0], // arithmetic
  [0xfc00, 0xfc07, 0], // saturating conversions
  [0xfc0a, 0xfc0a, 2], // memory.copy
  [0xfc0b, 0xfc0b, 1], // memory.fill
] as const)
  operandCounts.fill(count, first, last + 1)

/** A position in a WebAssembly module. Its numbers are unsigned LEB128. */
export class WasmCursor {
  readonly #bytes: Uint8Array
  at: number

  constructor(bytes: Uint8Array, at: number) {
    this.#bytes = bytes
    this.at = at
  }

  readByte(): number {
    return this.#bytes[this.at++] ?? 0
  }

  readNumber(): number {
    let value = 0
    for (let shift = 0; ; shift += 7) {
      const byte = this.readByte()
      value |= (byte & 0x7f) << shift
      if (byte < 0x80) return value
    }
  }

  /** Reads the size of a section or a function, and returns where that ends. */
  readEnd(): number {
    const size = this.readNumber()
    return this.at + size
  }

  skipNumbers(count: number): void {
    for (let left = count; left > 0; left--) this.readNumber()
  }

  /** Consumes the next instruction if it's this one. */
  accept(code: number, operand?: number): boolean {
    if (this.#bytes[this.at] !== code) return false
    if (operand !== undefined && this.#bytes[this.at + 1] !== operand) return false
    this.at += operand === undefined ? 1 : 2
    return true
  }

  /** Call it after reading `code`. Returns false if the instruction's length is unknown. */
  skipOperands(code: number): boolean {
    if (code === op.f32Const || code === op.f64Const) {
      this.at += code === op.f32Const ? 4 : 8
      return true
    }
    const count = operandCounts[code === op.prefixed ? (code << 8) + this.readByte() : code] ?? -1
    this.skipNumbers(count)
    return count >= 0
  }

  /** Replaces the number between `start` and the cursor with a smaller one, padded to the same length. */
  replaceNumber(start: number, value: number): void {
    for (let index = start, rest = value; index < this.at; index++, rest >>= 7)
      this.#bytes[index] = (rest & 0x7f) | (index < this.at - 1 ? 0x80 : 0)
  }
}
