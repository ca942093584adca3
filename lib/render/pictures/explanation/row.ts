import { abbreviateLine } from '../../../common/abbreviate.ts'
import type { Tone } from '../../format/paint.ts'
import type { RenderOptions } from '../../format/render-options.ts'
import { measureWidth, sanitize, truncate } from '../../format/text.ts'

export const toOneLine = (text: string) => sanitize(text).replaceAll('\n', ' ')

/** `truncate` for unstyled text that may quote values. */
export const fitLine = (text: string, width: number, ellipsis: string) =>
  measureWidth(text) <= width ? text : abbreviateLine(text, width, ellipsis)

/** One row of a diagram, drawn in layers. Later text covers earlier text, and whatever passes the right edge is cut. */
export function createRow({ width, paint, symbols }: RenderOptions) {
  const cells: { text: string; tone?: Tone | undefined }[] = Array.from({ length: width }, () => ({
    text: ' ',
  }))
  /** Covering half of a wide character erases its other half, or else the rest of the row would shift. */
  function splitAt(position: number): void {
    if (cells[position]?.text === '') cells.splice(position - 1, 2, { text: ' ' }, { text: ' ' })
  }
  return {
    put(column: number, text: string, tone?: Tone) {
      let position = column
      for (const character of column < width ? fitLine(text, width - column, symbols.ellipsis) : '') {
        const size = measureWidth(character)
        const previous = cells[position - (cells[position - 1]?.text === '' ? 2 : 1)]
        if (size === 0 && previous) previous.text += character
        splitAt(position)
        splitAt(position + size)
        for (let part = 0; part < size && position < width; part++)
          cells[position++] = { text: part === 0 ? character : '', tone }
      }
    },
    render(): string {
      const spans: typeof cells = []
      for (const cell of cells.slice(0, cells.findLastIndex(({ text }) => text !== ' ') + 1)) {
        const last = spans.at(-1)
        if (last && last.tone === cell.tone) last.text += cell.text
        else spans.push({ ...cell })
      }
      return spans.map(({ text, tone }) => (tone ? paint(tone, text) : text)).join('')
    },
  }
}

/** A horizontal line with text at both ends. The left side is shortened first. */
export function renderRule(left: string, right: string, { width, paint, symbols }: RenderOptions): string {
  const line = (length: number) => paint('quiet', symbols.rule.repeat(Math.max(0, length)))
  const end = right && ` ${right} ${line(1)}`
  const start = left && `${line(1)} ${truncate(left, width - measureWidth(end) - 4, symbols.ellipsis)} `
  return start + line(width - measureWidth(start + end)) + end
}
