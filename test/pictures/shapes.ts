/** The size of a terminal cell in SVG units. */
export const cell = { width: 10, height: 20 }

export type Rectangle = [x: number, y: number, width: number, height: number]

const up: Rectangle = [4.25, 0, 1.5, 10.5]
const down: Rectangle = [4.25, 9, 1.5, 11]
const left: Rectangle = [0, 9, 4.25, 1.5]
const right: Rectangle = [5.75, 9, 4.25, 1.5]

/** Box-drawing and block glyphs are drawn as rectangles, because many fonts leave gaps between cells. */
export const shapes: { [glyph: string]: Rectangle[] } = {
  '─': [[0, 9, 10, 1.5]],
  '│': [[4.25, 0, 1.5, 20]],
  '╭': [down, right],
  '╮': [down, left],
  '╰': [up, right],
  '╯': [up, left],
  '└': [up, right],
  '┤': [up, down, left],
  '┬': [down, left, right],
  '▀': [[0, 0, 10, 10]],
  '━': [[0, 8, 10, 3.5]],
  '┃': [[3.25, 0, 3.5, 20]],
  '╌': [
    [1, 9, 3, 1.5],
    [6, 9, 3, 1.5],
  ],
  '┆': [1, 8, 15].map((y) => [4.25, y, 1.5, 4]),
  ...Object.fromEntries(
    [...'▁▂▃▄▅▆▇█'].map((glyph, index) => [glyph, [[0, 17.5 - index * 2.5, 10, 2.5 + index * 2.5]]]),
  ),
}
