import type { Paint, Tone } from './paint.ts'
import type { RenderOptions } from './render-options.ts'
import type { Symbols } from './symbols.ts'
import {
  formatInlineCommand,
  makeNonBreaking,
  measureWidth,
  padEnd,
  padStart,
  wrap,
  wrapIndented,
} from './text.ts'

export type MarkdownRenderer = (markdown: string, style: RenderOptions) => string[]

/** The Markdown packages are slow to import, so they load on demand. */
export async function loadMarkdownRenderer(): Promise<MarkdownRenderer> {
  const [{ Marked }, { markedTerminal }] = await Promise.all([import('marked'), import('marked-terminal')])
  return (markdown, { width, paint, symbols }) => {
    const terminal = markedTerminal(createStyles(paint, width), { theme: createTheme(paint) })
    const highlight = terminal.renderer?.code
    const marked = new Marked(terminal, {
      renderer: {
        /** marked-terminal 7.3 doesn't render inline tokens inside list items. */
        text(token) {
          if ('tokens' in token && token.tokens !== undefined) return this.parser.parseInline(token.tokens)
          return token.text.replaceAll('\n', ' ')
        },
        /** Tags code lines so that they aren't reflowed as prose. */
        code(token) {
          const text = token.lang === 'ts' && hasColor(paint) && highlight?.call(this, token)
          return `${tagCodeLines(text || `  ${token.text.replaceAll('\n', '\n  ')}`)}\n\n`
        },
        table(token) {
          const cells = (row: typeof token.header) =>
            row.map((cell) => this.parser.parseInline(cell.tokens).replaceAll(escapedColon, ':'))
          const rows = token.rows.map(cells)
          return `${tagCodeLines(renderMarkdownTable({ head: cells(token.header), rows, align: token.align }, width, paint))}\n\n`
        },
      },
    })
    return reflow(marked.parse(markdown, { async: false }), width, symbols)
  }
}

const codeTag = '\uE000'
/** marked-terminal 7.3 escapes colons in code spans like this, and doesn't restore them in custom tables. */
const escapedColon = '*#COLON|*'

function tagCodeLines(text: string): string {
  return text
    .trimEnd()
    .split('\n')
    .map((line) => codeTag + line)
    .join('\n')
}

/** Wraps lines with a hanging indent and collapses consecutive blank lines. */
function reflow(text: string, width: number, { bullet }: Symbols): string[] {
  const lines: string[] = []
  for (const line of text.split('\n')) {
    const blank = line.trim() === ''
    if (blank && (lines.length === 0 || lines.at(-1) === '')) continue
    if (blank) lines.push('')
    else if (line.includes(codeTag)) lines.push(...wrapCode(line.replace(codeTag, ''), width))
    else lines.push(...wrapProse(line, width, bullet))
  }
  while (lines.at(-1) === '') lines.pop()
  return lines
}

function wrapProse(line: string, width: number, bullet: string): string[] {
  const [start = '', indent = '', listMarker = ''] = /^(\s*)(\* |\d+\. )?/.exec(line) ?? []
  return wrapIndented(indent + listMarker.replace('*', bullet), line.slice(start.length), width)
}

/** Caps the indent of an overflowing line at half the width. */
function wrapCode(line: string, width: number): string[] {
  const indent = /^\s*/.exec(line)?.[0] ?? ''
  const text = line.slice(indent.length).replace(/npx workbench( \S+)*/, formatInlineCommand)
  const isTooDeep = indent.length > width / 2 && measureWidth(line) > width
  return wrapIndented(isTooDeep ? indent.slice(0, width / 2) : indent, text, width)
}

/** Without color, headings and code spans keep their Markdown punctuation. */
function createStyles(paint: Paint, width: number) {
  const useColor = hasColor(paint)
  const style = (tone: Tone) => (text: string) => paint(tone, text)
  const identity = (text: string) => text
  return {
    code: style('code'),
    codespan: (text: string) => codespan(text, useColor ? style('code') : addBackticks),
    html: style('quiet'),
    del: style('quiet'),
    firstHeading: style('title'),
    heading: style('title'),
    strong: style('strong'),
    em: style('strong'),
    blockquote: style('quiet'),
    hr: style('quiet'),
    link: identity,
    href: style('accent'),
    listitem: identity,
    paragraph: identity,
    table: identity,
    width,
    tab: 2,
    showSectionPrefix: !useColor,
    reflowText: false,
    emoji: false,
  }
}

/** Commands and short code spans never wrap. */
function codespan(text: string, style: (text: string) => string): string {
  if (text.startsWith('npx ')) return style(formatInlineCommand(text))
  return style(text.length <= maxUnbrokenLength ? makeNonBreaking(text) : text)
}

const maxUnbrokenLength = 30

const addBackticks = (text: string) => `\`${text}\``

function hasColor(paint: Paint): boolean {
  return paint('code', 'x') !== 'x'
}

function createTheme(paint: Paint) {
  const style = (tone: Tone) => (text: string) => paint(tone, text)
  return {
    keyword: style('accent'),
    literal: style('accent'),
    built_in: style('accent'),
    type: style('accent'),
    string: style('good'),
    number: style('star'),
    regexp: style('good'),
    comment: style('quiet'),
    attr: (text: string) => text,
    title: style('strong'),
    function: (text: string) => text,
    default: (text: string) => text,
  }
}

/** Cells may contain ANSI styles. */
type MarkdownTable = { head: string[]; rows: string[][]; align: (string | null)[] }

/** Wraps the widest column to fit `width`. If that makes it too narrow, prints "heading: cell" pairs instead. */
function renderMarkdownTable({ head, rows, align }: MarkdownTable, width: number, paint: Paint): string {
  const widths = head.map((heading, column) =>
    Math.max(measureWidth(heading), ...rows.map((row) => measureWidth(row[column] ?? ''))),
  )
  const needed = widths.reduce((sum, columnWidth) => sum + columnWidth + gap.length, 0)
  const widest = widths.indexOf(Math.max(...widths))
  if (needed > width) widths[widest] = (widths[widest] ?? 0) - (needed - width)
  if (needed > width && (widths[widest] ?? 0) < minColumnWidth) return renderAsList(head, rows, width, paint)
  const renderLine = (cells: string[]) =>
    cells
      .map((cell, column) => {
        const pad = align[column] === 'right' ? padStart : padEnd
        return gap + pad(cell, widths[column] ?? 0)
      })
      .join('')
      .trimEnd()
  const renderRow = (row: string[]) =>
    wrap(row[widest] ?? '', widths[widest] ?? 0).map((part, index) =>
      renderLine(row.map((cell, column) => (column === widest ? part : index === 0 ? cell : ''))),
    )
  return [head.map((heading) => paint('strong', heading)), ...rows].flatMap(renderRow).join('\n')
}

function renderAsList(head: string[], rows: string[][], width: number, paint: Paint): string {
  const cells = (row: string[]) =>
    row.map((cell, column) => `${paint('strong', head[column] ?? '')}: ${cell}`)
  return rows.flatMap((row) => wrapIndented(gap, cells(row).join(', '), width)).join('\n')
}

const gap = '  '
const minColumnWidth = 16
