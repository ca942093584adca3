import { lexer, type MarkedToken, type Token, type Tokens } from 'marked'
import { sum } from '../../common/collections.ts'
import type { Language } from '../../common/language.ts'
import { highlightCode } from './highlight.ts'
import type { Paint } from './paint.ts'
import type { RenderOptions } from './render-options.ts'
import { columnGap, formatTable, measureCells } from './table.ts'
import {
  formatInlineCommand,
  joinParagraphs,
  makeNonBreaking,
  measureWidth,
  wrap,
  wrapIndented,
} from './text.ts'

export type MarkdownRenderer = (markdown: string, style: RenderOptions) => string[]

/** Renders the course's own Markdown. Without color, headings and code spans keep their punctuation. */
export const renderMarkdown: MarkdownRenderer = (markdown, style) => renderBlocks(lexer(markdown), style)

const margin = '  '

/** Example messages are JSON5, which highlights as TypeScript does. */
const fenceLanguages: Record<string, Language> = { ts: 'ts', json5: 'ts', go: 'go' }

function renderBlocks(tokens: Token[], style: RenderOptions): string[] {
  return joinParagraphs(tokens.map((token) => renderBlock(token as MarkedToken, style)))
}

function renderBlock(token: MarkedToken, style: RenderOptions): string[] {
  const { width, paint } = style
  switch (token.type) {
    case 'space':
    case 'def':
      return []
    case 'heading': {
      const prefix = hasColor(paint) ? '' : `${'#'.repeat(token.depth)} `
      return wrap(paint('title', prefix + renderInline(token.tokens, paint)), width)
    }
    case 'code': {
      const language = fenceLanguages[token.lang ?? '']
      const code = language && hasColor(paint) ? highlightCode(token.text, language, paint) : token.text
      return code.split('\n').flatMap((line) => wrapCode(margin + line, width))
    }
    case 'blockquote':
      return renderBlocks(token.tokens, { ...style, width: width - margin.length }).map(
        (line) => line && margin + paint('quiet', line),
      )
    case 'list':
      return renderList(token, style)
    case 'table':
      return renderMarkdownTable(token, style)
    default:
      return wrap(renderSpan(token, paint), width)
  }
}

function renderList({ items, ordered, start }: Tokens.List, style: RenderOptions): string[] {
  return items.flatMap(({ tokens }, index) => {
    const marker = `${margin}${ordered ? `${Number(start) + index}.` : style.symbols.bullet} `
    return tokens
      .flatMap((token) => renderBlock(token as MarkedToken, { ...style, width: style.width - marker.length }))
      .map((line, row) => ((row === 0 ? marker : ' '.repeat(marker.length)) + line).trimEnd())
  })
}

/** Caps the indent of an overflowing line at half the width. */
function wrapCode(line: string, width: number): string[] {
  const indent = /^\s*/.exec(line)?.[0] ?? ''
  const text = line.slice(indent.length).replace(/npx workbench( \S+)*/, formatInlineCommand)
  const isTooDeep = indent.length > width / 2 && measureWidth(line) > width
  return wrapIndented(isTooDeep ? indent.slice(0, width / 2) : indent, text, width)
}

function renderInline(tokens: Token[], paint: Paint): string {
  return tokens.map((token) => renderSpan(token as MarkedToken, paint)).join('')
}

/** Markup with no terminal form, such as HTML or an image, appears as written. */
function renderSpan(token: MarkedToken, paint: Paint): string {
  switch (token.type) {
    case 'paragraph':
    case 'text':
      return token.tokens
        ? renderInline(token.tokens, paint)
        : decodeEntities(token.text).replaceAll('\n', ' ').replace(numberWithUnit, makeNonBreaking)
    case 'escape':
      return token.text
    case 'br':
      return '\n'
    case 'strong':
    case 'em':
      return paint('strong', renderInline(token.tokens, paint))
    case 'codespan':
      return hasColor(paint) ? paint('code', protectCode(token.text)) : `\`${protectCode(token.text)}\``
    case 'link': {
      const url = paint('accent', token.href)
      return token.text === token.href ? url : `${renderInline(token.tokens, paint)} (${url})`
    }
    default:
      return paint('quiet', token.raw)
  }
}

const numberWithUnit = /\d (?:ms|s|kB)\b/g

const entities: Record<string, string> = { amp: '&', lt: '<', gt: '>', quot: '"', '#39': "'" }

const decodeEntities = (text: string) => text.replace(/&(#?\w+);/g, (raw, name) => entities[name] ?? raw)

/** Commands and short code spans never wrap. */
function protectCode(text: string): string {
  if (text.startsWith('npx ')) return formatInlineCommand(text)
  return text.length <= maxUnbrokenLength ? makeNonBreaking(text) : text
}

const maxUnbrokenLength = 30

function hasColor(paint: Paint): boolean {
  return paint('code', 'x') !== 'x'
}

/** Wraps the widest column to fit `width`. If that makes it too narrow, prints "heading: cell" pairs instead. */
function renderMarkdownTable(table: Tokens.Table, { width, paint }: RenderOptions): string[] {
  const head = table.header.map(({ tokens }) => paint('strong', renderInline(tokens, paint)))
  const rows = table.rows.map((row) => row.map(({ tokens }) => renderInline(tokens, paint)))
  const widths = measureCells([head, ...rows], measureWidth)
  const widest = Math.max(...widths)
  const excess = Math.max(0, sum(widths) + widths.length * columnGap.length - width)
  if (excess > 0 && widest - excess < minColumnWidth) {
    return rows.flatMap((row) =>
      wrapIndented(margin, row.map((cell, column) => `${head[column]}: ${cell}`).join(', '), width),
    )
  }
  return formatTable([head, ...rows], {
    measure: measureWidth,
    wrap,
    widths: widths.with(widths.indexOf(widest), widest - excess),
    align: table.align,
  }).flatMap((line) => wrapCode((margin + line).trimEnd(), width))
}

const minColumnWidth = 16
