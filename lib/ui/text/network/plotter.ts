import { pairwise } from '../../../common/collections.ts'
import type { Paint, Tone } from '../../format/paint.ts'
import type { Symbols } from '../../format/symbols.ts'
import type { GridPoint } from '../../models/cluster/node-layout.ts'
import { paintSpans } from '../table/cells.ts'

export type Stroke = 'idle' | 'used' | 'heavy' | 'missing'

/** A character grid. Later drawing overwrites earlier drawing, except in reserved cells. */
export class Plotter {
  readonly #cells = new Map<number, { text: string; tone: Tone | undefined; dots: number }>()
  readonly #reserved = new Set<number>()
  /** The weights of the wires that leave a cell: up, right, down and left. */
  readonly #arms = new Map<number, number[]>()
  readonly #symbols: Symbols
  readonly #width: number
  readonly #height: number

  constructor(width: number, height: number, symbols: Symbols) {
    this.#width = width
    this.#height = height
    this.#symbols = symbols
  }

  write({ x, y }: GridPoint, text: string, tone?: Tone): void {
    for (const [index, character] of [...text].entries()) this.#put(x + index, y, character, tone)
  }

  /** Writes text that only another call of `reserve` can overwrite. */
  reserve({ x, y }: GridPoint, text: string, tone?: Tone): void {
    for (const [index, character] of [...text].entries()) {
      if (!this.#contains(x + index, y)) continue
      const key = y * this.#width + x + index
      this.#cells.set(key, { text: character, tone, dots: 0 })
      this.#reserved.add(key)
    }
  }

  isFree({ x, y }: GridPoint): boolean {
    return this.#contains(x, y) && !this.#reserved.has(y * this.#width + x)
  }

  /** Whether the `length` cells from this one to the right are on the grid, and nothing is drawn in them. */
  isBlank({ x, y }: GridPoint, length: number): boolean {
    for (let column = x; column < x + length; column++)
      if (!this.#contains(column, y) || this.#cells.has(y * this.#width + column)) return false
    return true
  }

  /**
   * Draws segments that run right or down through `corners`, and joins them to earlier wires. Returns the cells
   * inside the last segment.
   */
  drawWire(corners: GridPoint[], stroke: Stroke, tone: Tone): GridPoint[] {
    let cells: GridPoint[] = []
    for (const [from, to] of pairwise(corners)) {
      if (from.x === to.x && from.y === to.y) continue
      cells = this.drawLine(from, to, stroke, tone)
      const [forward, backward] = from.y === to.y ? [arm.right, arm.left] : [arm.down, arm.up]
      for (const cell of [from, ...cells]) this.#addArm(cell, forward, stroke, tone)
      for (const cell of [...cells, to]) this.#addArm(cell, backward, stroke, tone)
    }
    return cells
  }

  /** Draws a line, excluding its endpoints, and returns the cells it crosses in order. */
  drawLine(from: GridPoint, to: GridPoint, stroke: Stroke, tone: Tone): GridPoint[] {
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
  drawDetour(from: GridPoint, to: GridPoint, stroke: Stroke, tone: Tone): GridPoint[] {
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
      const cells = Array.from(
        { length: this.#width },
        (_, x) => this.#cells.get(y * this.#width + x) ?? blank,
      )
      return paintSpans(cells, paint).trimEnd()
    })
  }

  /** Uses braille characters (2 by 4 dots per cell), or periods in ASCII mode. */
  drawDotted(from: GridPoint, to: GridPoint, stroke: Stroke, tone: Tone): GridPoint[] {
    const points: GridPoint[] = []
    const [dx, dy] = [(to.x - from.x) * 2, (to.y - from.y) * 4]
    const steps = Math.max(Math.abs(dx), Math.abs(dy))
    for (let step = 0; step <= steps; step++) {
      const [dotX, dotY] = [from.x * 2 + (dx * step) / steps, from.y * 4 + 2 + (dy * step) / steps]
      const [x, y] = [Math.floor(dotX / 2), Math.floor(dotY / 4)]
      if ((x === from.x && y === from.y) || (x === to.x && y === to.y)) continue
      const last = points.at(-1)
      if (last?.x !== x || last.y !== y) points.push({ x, y })
      if ((stroke === 'idle' || stroke === 'missing') && step % 4 > 1) continue
      if (stroke === 'heavy')
        for (const bit of dotBits[Math.floor(dotY) % 4] ?? []) this.#addDot(x, y, bit, tone)
      this.#addDot(x, y, dotBits[Math.floor(dotY) % 4]?.[Math.floor(dotX) % 2] ?? 0, tone)
    }
    return points
  }

  #addArm({ x, y }: GridPoint, direction: number, stroke: Stroke, tone: Tone): void {
    const arms = this.#arms.get(y * this.#width + x) ?? [0, 0, 0, 0]
    arms[direction] = stroke === 'heavy' ? 2 : 1
    this.#arms.set(y * this.#width + x, arms)
    const glyphs = this.#symbols.network
    const [up, right, down, left] = arms
    const index = arms.reduceRight((digits, weight) => digits * 3 + weight)
    if ((up || down) && (left || right)) this.#put(x, y, glyphs.junctions.charAt(index), tone)
    else this.#put(x, y, glyphs[stroke][up || down ? 1 : 0], tone)
  }

  #contains(x: number, y: number): boolean {
    return x >= 0 && y >= 0 && x < this.#width && y < this.#height
  }

  #addDot(x: number, y: number, bit: number, tone: Tone): void {
    const { brailleBase } = this.#symbols.network
    const dots = (this.#cells.get(y * this.#width + x)?.dots ?? 0) | bit
    const text = brailleBase === '' ? '.' : String.fromCodePoint((brailleBase.codePointAt(0) ?? 0) + dots)
    this.#put(x, y, text, tone, dots)
  }

  #put(x: number, y: number, text: string, tone: Tone | undefined, dots = 0): void {
    if (!this.isFree({ x, y })) return
    this.#cells.set(y * this.#width + x, { text, tone, dots })
  }
}

const blank = { text: ' ', tone: undefined }
const arm = { up: 0, right: 1, down: 2, left: 3 }

/** The bit for each braille dot, by row and column. */
const dotBits = [
  [0x01, 0x08],
  [0x02, 0x10],
  [0x04, 0x20],
  [0x40, 0x80],
]
