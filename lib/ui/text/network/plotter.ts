import type { Paint, Tone } from '../paint.ts'
import type { Symbols } from '../symbols.ts'

type Point = { x: number; y: number }
export type Stroke = 'idle' | 'used' | 'missing'

/** Characters in rows and columns, on which what is drawn later covers what was drawn before. */
export class Plotter {
  readonly #cells = new Map<number, { text: string; tone: Tone | undefined; dots: number }>()
  readonly #symbols: Symbols
  readonly #width: number
  readonly #height: number

  constructor(width: number, height: number, symbols: Symbols) {
    this.#width = width
    this.#height = height
    this.#symbols = symbols
  }

  write({ x, y }: Point, text: string, tone?: Tone): void {
    for (const [index, character] of [...text].entries()) this.#put(x + index, y, character, tone)
  }

  /** A straight line between two signs, these not included. Returns the places that it goes through, in order. */
  drawLine(from: Point, to: Point, stroke: Stroke, tone: Tone): Point[] {
    const [across, down] = [to.x - from.x, to.y - from.y]
    const signs = this.#symbols.network[stroke]
    if (across !== 0 && down !== 0) return this.#slant(from, to, stroke, tone)
    const length = Math.max(Math.abs(across), Math.abs(down))
    const spots = Array.from({ length: Math.max(0, length - 1) }, (_, index) => ({
      x: from.x + Math.sign(across) * (index + 1),
      y: from.y + Math.sign(down) * (index + 1),
    }))
    for (const { x, y } of spots) this.#put(x, y, signs[down === 0 ? 0 : 1], tone)
    return spots
  }

  /** The same past whatever stands on the straight way: below a row, else in a bow. */
  drawDetour(from: Point, to: Point, stroke: Stroke, tone: Tone): Point[] {
    if (from.y !== to.y) {
      const isFlat = Math.abs(to.x - from.x) > 2 * Math.abs(to.y - from.y)
      const aside = isFlat ? { x: 0, y: 1 } : { x: 4, y: 0 }
      const x = Math.round((from.x + to.x) / 2) + aside.x
      const middle = { ...from, x, y: Math.round((from.y + to.y) / 2) + aside.y }
      return [...this.#slant(from, middle, stroke, tone), ...this.#slant(middle, to, stroke, tone)]
    }
    const signs = this.#symbols.network
    const below = { y: from.y + 1 }
    const [start, end] = [
      { ...from, ...below },
      { ...to, ...below },
    ]
    const spots = this.drawLine(start, end, stroke, tone)
    const isForward = from.x < to.x
    this.write(start, signs.detour[isForward ? 0 : 1], tone)
    this.write(end, signs.detour[isForward ? 1 : 0], tone)
    return spots
  }

  render(paint: Paint): string[] {
    return Array.from({ length: this.#height }, (_, y) => {
      let line = ''
      for (let x = 0; x < this.#width; x++) {
        const cell = this.#cells.get(y * this.#width + x)
        if (cell === undefined) line += ' '
        else line += cell.tone === undefined ? cell.text : paint(cell.tone, cell.text)
      }
      return line.trimEnd()
    })
  }

  /** In dots, two across and four down in each character; where there are no such characters, in points. */
  #slant(from: Point, to: Point, stroke: Stroke, tone: Tone): Point[] {
    const spots: Point[] = []
    const [across, down] = [(to.x - from.x) * 2, (to.y - from.y) * 4]
    const steps = Math.max(Math.abs(across), Math.abs(down))
    for (let step = 0; step <= steps; step++) {
      const [dotX, dotY] = [from.x * 2 + (across * step) / steps, from.y * 4 + 2 + (down * step) / steps]
      const [x, y] = [Math.floor(dotX / 2), Math.floor(dotY / 4)]
      if ((x === from.x && y === from.y) || (x === to.x && y === to.y)) continue
      const last = spots.at(-1)
      if (last?.x !== x || last.y !== y) spots.push({ x, y })
      if (stroke !== 'used' && step % 4 > 1) continue
      this.#dot(x, y, dotBits[Math.floor(dotY) % 4]?.[Math.floor(dotX) % 2] ?? 0, tone)
    }
    return spots
  }

  #dot(x: number, y: number, bit: number, tone: Tone): void {
    const { brailleBase } = this.#symbols.network
    const all = (this.#cells.get(y * this.#width + x)?.dots ?? 0) | bit
    const text = brailleBase === '' ? '.' : String.fromCodePoint((brailleBase.codePointAt(0) ?? 0) + all)
    this.#put(x, y, text, tone, all)
  }

  #put(x: number, y: number, text: string, tone: Tone | undefined, dots = 0): void {
    if (x < 0 || y < 0 || x >= this.#width || y >= this.#height) return
    this.#cells.set(y * this.#width + x, { text, tone, dots })
  }
}

/** Which dot of a braille character is which bit, row by row. */
const dotBits = [
  [0x01, 0x08],
  [0x02, 0x10],
  [0x04, 0x20],
  [0x40, 0x80],
]
