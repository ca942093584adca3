import type { IBufferCell, Terminal } from '@xterm/headless'
import type { Size } from '../tui/harness/terminal.ts'
import { cell, type Rectangle, shapes } from './shapes.ts'

/** Renders a terminal screen as an SVG whose columns line up in any font. */
export function renderSvg(terminal: Terminal): string {
  const spans = readSpans(terminal)
  const rows = Math.max(...spans.map(({ row }) => row)) + 1
  return renderDocument(spans[0]?.text.trim() ?? '', { columns: terminal.cols, rows }, renderSpans(spans))
}

export function renderSpans(spans: Span[]): string[] {
  const [backgroundPaths, glyphPaths, texts]: [Paths, Paths, string[]] = [new Map(), new Map(), []]
  for (const { row, column, text, foreground, background } of spans) {
    const [left, top] = [column * cell.width, row * cell.height]
    if (background)
      addRectangle(backgroundPaths, background, [left, top, text.length * cell.width, cell.height])
    for (const { 0: run, index } of text.matchAll(runPattern)) {
      const [x, width] = [left + index * cell.width, run.length * cell.width]
      if (run.startsWith('░')) {
        addRectangle(glyphPaths, `${foreground} opacity=".35"`, [x, top + 2, width, cell.height - 4])
        continue
      }
      const parts = shapes[run.charAt(0)]
      if (parts === undefined) texts.push(renderText([x, top], run, foreground))
      for (const [dx, dy, partWidth, height] of parts ?? []) {
        if (partWidth === cell.width) addRectangle(glyphPaths, foreground, [x, top + dy, width, height])
        else
          for (let cellX = x; cellX < x + width; cellX += cell.width)
            addRectangle(glyphPaths, foreground, [cellX + dx, top + dy, partWidth, height])
      }
    }
  }
  const paths = [...backgroundPaths, ...glyphPaths].map(([fill, path]) => `<path ${fill} d="${path}"/>`)
  return [...paths, ...texts]
}

export function renderDocument(title: string, { columns, rows }: Size, elements: string[]): string {
  const width = columns * cell.width + 2 * margin
  const height = rows * cell.height + 2 * margin
  const box = `width="${width}" height="${height}"`
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" ${box} viewBox="${-margin} ${-margin} ${width} ${height}" ${font}>`,
    `<title>${escapeXml(title)}</title>`,
    `<rect x="${-margin}" y="${-margin}" ${box} rx="10" fill="${dark}"/>`,
    ...elements,
    '</svg>\n',
  ].join('\n')
}

/** One path per color, because separate adjacent shapes would show hairline gaps. */
type Paths = Map<string, string>

function addRectangle(paths: Paths, foreground: string, [x, y, width, height]: Rectangle): void {
  paths.set(foreground, `${paths.get(foreground) ?? ''}M${x} ${y}h${width}v${height}h-${width}z`)
}

function renderText([x, top]: [number, number], text: string, foreground: string): string {
  // Symbols often come from wider fallback fonts, so scale their glyphs. For words, adjust only the spacing.
  const lengthAdjust = text.charAt(0) > lastTextChar ? ' lengthAdjust="spacingAndGlyphs"' : ''
  const length = text.length * cell.width
  return `<text x="${x}" y="${top + baseline}" textLength="${length}"${lengthAdjust} ${foreground}>${escapeXml(text)}</text>`
}

function escapeXml(text: string): string {
  return text.replace(/[<&]/g, (char) => `&#${char.charCodeAt(0)};`)
}

/** Adjacent cells with the same style. `foreground` and `background` are SVG attributes. */
export type Span = {
  row: number
  column: number
  text: string
  foreground: string
  background: string | undefined
}

export function readSpans({ cols, rows, buffer: { active } }: Terminal): Span[] {
  const spans: Span[] = []
  for (let row = 0; row < rows; row++) {
    const line = active.getLine(active.baseY + row)
    for (let column = 0; column < cols; column++) {
      const cell = line?.getCell(column)
      if (cell === undefined) continue
      const last = spans.at(-1)
      const span = { row, column, text: cell.getChars() || ' ', ...getColors(cell) }
      if (last?.row === row && last.foreground === span.foreground && last.background === span.background)
        last.text += span.text
      else spans.push(span)
    }
  }
  return spans.filter(({ text, background }) => background !== undefined || text.trim() !== '')
}

function getColors(cell: IBufferCell): Pick<Span, 'foreground' | 'background'> {
  const color = (cell.isFgPalette() && palette[cell.getFgColor()]) || light
  const foreground = `fill="${color}"${cell.isDim() ? ' fill-opacity=".6"' : ''}`
  const bold = cell.isBold() ? ' font-weight="bold"' : ''
  return cell.isInverse()
    ? { foreground: `fill="${dark}"${bold}`, background: foreground }
    : { foreground: foreground + bold, background: undefined }
}

/** Matches words separated by single spaces, or a repeated symbol. */
const runPattern = /[!-\u218f]+(?: [!-\u218f]+)*|([^ -\u218f])\1*/g
const lastTextChar = '\u218f'

const [dark, light] = ['#16191f', '#dfe3ea']
/** The ANSI colors that the UI uses: red, green, yellow and cyan. */
const palette: { [color: number]: string } = {
  1: '#ff7b72',
  2: '#7ee787',
  3: '#e9b949',
  5: '#d2a8ff',
  6: '#6cc7e8',
}
const font = `font-size="16.6" font-family="ui-monospace,SFMono-Regular,Menlo,Consolas,'DejaVu Sans Mono',monospace"`
const baseline = 15
const margin = 15
