import { stripVTControlCharacters } from 'node:util'
import anser from 'anser'
import { escapeMarkup } from '../text/markup.ts'

/** Escapes a terminal line and converts its ANSI styles to CSS classes. */
export function ansiToHtml(line: string): string {
  return anser
    .ansiToJson(line, { use_classes: true, remove_empty: true })
    .map(({ content, fg, decorations }) => {
      const text = escapeMarkup(content).replace(fallbackGlyphs, '<i>$&</i>')
      const classes = [...(fg ? [fg] : []), ...decorations.map((decoration) => `ansi-${decoration}`)]
      return classes.length === 0 ? text : `<b class="${classes.join(' ')}">${text}</b>`
    })
    .join('')
}

/** Turns unwrapped lines into paragraphs. A leading label such as "Fix  " gets a hanging indent. */
export function renderParagraphs(lines: string[]): string {
  return lines
    .map((line) => {
      const text = line.trimStart()
      const [label = ''] = /^\S+(?: \S+)? {2,}(?=\S)/.exec(stripVTControlCharacters(text)) ?? []
      const hang = label.length <= maxLabelWidth ? label.length : 0
      return `<p class="line" style="--indent:${line.length - text.length};--hang:${hang}">${ansiToHtml(text)}</p>`
    })
    .join('\n')
}

/** A longer prefix is probably a table cell. */
const maxLabelWidth = 12

/** Glyphs that often come from a wider fallback font. The stylesheet pins each to one column. */
const fallbackGlyphs = /[\u2190-\u24ff\u25a0-\u2bff]/g
