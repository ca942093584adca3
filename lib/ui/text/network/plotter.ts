import type { Paint, Tone } from '../../format/paint.ts'
import type { Symbols } from '../../format/symbols.ts'

export type Point = { x: number; y: number }
export type Stroke = 'idle' | 'used' | 'missing'

/** A character grid. Later drawing overwrites earlier drawing. */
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

  /** Draws a line, excluding its endpoints, and returns the cells it crosses in order. */
  drawLine(from: Point, to: Point, stroke: Stroke, tone: Tone): Point[] {
    const [dx, dy] = [to.x - from.x, to.y - from.y]
    const glyphs = this.#symbols.network[stroke]
    if (dx !== 0 && dy !== 0) return this.drawDotted(from, to, stroke, tone)
    const length = Math.max(Math.abs(dx), Math.abs(dy))
    const points = Array.from({ length: Math.max(0, length - 1) }, (_, index) => ({
      x: from.x + Math.sign(dx) * (index + 1),
      y: from.y + Math.sign(dy) * (index + 1),
    }))
    for (const { x, y } of points) this.#put(x, y, glyphs[dy === 0 ? 0 : 1], tone)
    return points
  }

  /** Like `drawLine`, but bends around the nodes in between. */
  drawDetour(from: Point, to: Point, stroke: Stroke, tone: Tone): Point[] {
    if (from.y !== to.y) {
      const isFlat = Math.abs(to.x - from.x) > 2 * Math.abs(to.y - from.y)
      const offset = isFlat ? { x: 0, y: 1 } : { x: 4, y: 0 }
      const x = Math.round((from.x + to.x) / 2) + offset.x
      const middle = { x, y: Math.round((from.y + to.y) / 2) + offset.y }
      return [...this.drawDotted(from, middle, stroke, tone), ...this.drawDotted(middle, to, stroke, tone)]
    }
    const glyphs = this.#symbols.network
    const start = { x: from.x, y: from.y + 1 }
    const end = { x: to.x, y: to.y + 1 }
    const points = this.drawLine(start, end, stroke, tone)
    const isForward = from.x < to.x
    this.write(start, glyphs.detour[isForward ? 0 : 1], tone)
    this.write(end, glyphs.detour[isForward ? 1 : 0], tone)
    return points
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

  /** Uses braille characters (2 by 4 dots per cell), or periods in ASCII mode. */
  drawDotted(from: Point, to: Point, stroke: Stroke, tone: Tone): Point[] {
    const points: Point[] = []
    const [dx, dy] = [(to.x - from.x) * 2, (to.y - from.y) * 4]
    const steps = Math.max(Math.abs(dx), Math.abs(dy))
    for (let step = 0; step <= steps; step++) {
      const [dotX, dotY] = [from.x * 2 + (dx * step) / steps, from.y * 4 + 2 + (dy * step) / steps]
      const [x, y] = [Math.floor(dotX / 2), Math.floor(dotY / 4)]
      if ((x === from.x && y === from.y) || (x === to.x && y === to.y)) continue
      const last = points.at(-1)
      if (last?.x !== x || last.y !== y) points.push({ x, y })
      if (stroke !== 'used' && step % 4 > 1) continue
      this.#addDot(x, y, dotBits[Math.floor(dotY) % 4]?.[Math.floor(dotX) % 2] ?? 0, tone)
    }
    return points
  }

  #addDot(x: number, y: number, bit: number, tone: Tone): void {
    const { brailleBase } = this.#symbols.network
    const dots = (this.#cells.get(y * this.#width + x)?.dots ?? 0) | bit
    const text = brailleBase === '' ? '.' : String.fromCodePoint((brailleBase.codePointAt(0) ?? 0) + dots)
    this.#put(x, y, text, tone, dots)
  }

  #put(x: number, y: number, text: string, tone: Tone | undefined, dots = 0): void {
    if (x < 0 || y < 0 || x >= this.#width || y >= this.#height) return
    this.#cells.set(y * this.#width + x, { text, tone, dots })
  }
}

/** The bit for each braille dot, by row and column. */
const dotBits = [
  [0x01, 0x08],
  [0x02, 0x10],
  [0x04, 0x20],
  [0x40, 0x80],
]
