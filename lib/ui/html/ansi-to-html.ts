import { stripVTControlCharacters } from 'node:util'
import anser from 'anser'
import { escapeMarkup } from '../text/markup.ts'

/** A line as the views write it for a terminal, as HTML: colours become classes, and no text becomes markup. */
export function ansiToHtml(line: string): string {
  return anser
    .ansiToJson(line, { use_classes: true, remove_empty: true })
    .map(({ content, fg, decorations }) => {
      const text = escapeMarkup(content).replace(signs, '<i>$&</i>')
      const looks = [...(fg ? [fg] : []), ...decorations.map((look) => `ansi-${look}`)]
      return looks.length === 0 ? text : `<b class="${looks.join(' ')}">${text}</b>`
    })
    .join('')
}

/**
 * Lines that were written without a width, each a paragraph that the browser breaks where it has to. What goes on stands
 * below what follows the first word, as in a terminal.
 */
export function renderParagraphs(lines: string[]): string {
  return lines
    .map((line) => {
      const text = line.trimStart()
      const [first = ''] = /^\S+(?: \S+)? {2,}(?=\S)/.exec(stripVTControlCharacters(text)) ?? []
      const hang = first.length <= widestFirst ? first.length : 0
      return `<p class="line" style="--indent:${line.length - text.length};--hang:${hang}">${ansiToHtml(text)}</p>`
    })
    .join('\n')
}

/** A longer beginning is a row of a table. */
const widestFirst = 12

/** Signs that many fonts lack: those of another font may be wider, and are kept to their column by the style. */
const signs = /[\u2190-\u24ff\u25a0-\u2bff]/g
