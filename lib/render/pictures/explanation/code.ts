import type { ColumnRange, SyntaxToken } from '../../../runtime/program/code-recording.ts'
import type { Tone } from '../../format/paint.ts'
import type { RenderOptions } from '../../format/render-options.ts'
import { measureWidth, padEnd, sanitize, wrapPlain } from '../../format/text.ts'
import { fitLine, toOneLine } from './row.ts'

export type SourceLine = {
  line: number
  text: string
  hasRun?: boolean
  /** Whether the lines just above it are omitted. */
  followsGap?: boolean
  notes?: string[]
  tokens?: SyntaxToken[] | undefined
  /** The parts that didn't run, of a line that did. */
  skipped?: ColumnRange[]
}

const syntaxTones: Record<SyntaxToken['kind'], Tone> = {
  keyword: 'keyword',
  literal: 'literal',
  comment: 'quiet',
}
/** The line number and the mark of a line that ran. */
const gutter = 6
const minNoteWidth = 28

export const measureIndent = (text: string) => sanitize(text).length - sanitize(text).trimStart().length

/** A long line wraps. Its notes go beside it, and `overflow` says what to do if they don't fit. */
export function renderSourceLine(
  line: SourceLine,
  style: RenderOptions,
  { dedent = 0, overflow = 'shorten' }: { dedent?: number; overflow?: 'shorten' | 'next-row' | 'wrap' } = {},
): string[] {
  const { paint, symbols, width } = style
  const text = sanitize(line.text)
  const indent = ' '.repeat(Math.min(Math.max(0, measureIndent(text) - dedent), width / 4))
  const available = width - gutter - indent.length
  const number = paint('quiet', String(line.line).padStart(4, line.followsGap ? `${symbols.gap}  ` : ' '))
  const mark = line.hasRun ? paint('accent', symbols.executed) : ' '
  let end = 0
  const parts = measureWidth(text.trim()) <= available ? [text.trim()] : wrapPlain(text.trim(), available - 2)
  const rows = parts.map((part, row) => {
    const start = text.indexOf(part, end)
    end = start + part.length
    const code = paintSyntax(line, start, end, style)
    if (row === 0) return `${number}${mark} ${indent}${code}`
    const isSkipped = line.skipped?.some(
      ({ from, to }) => toOffset(line.text, from) <= start && end <= toOffset(line.text, to),
    )
    return `    ${isSkipped ? ' ' : mark} ${indent}  ${code}`
  })
  const notes = line.notes?.map(toOneLine) ?? []
  const all = notes.join(symbols.separator)
  const last = rows.pop() ?? ''
  if (all === '' || overflow === 'shorten' || measureWidth(`${last}  ${all}`) <= width)
    return [...rows, appendNotes(last, notes, style)]
  const below =
    overflow === 'wrap'
      ? wrapPlain(all, available - 2).map(
          (part) => `${' '.repeat(gutter + 2)}${indent}${paint('accent', part)}`,
        )
      : [appendNotes(' '.repeat(gutter), notes, style)]
  return [...rows, last, ...below]
}

/** One row in place of a function, from its first line. */
export function renderFoldedLine(
  { line, text, followsGap = false }: SourceLine,
  style: RenderOptions,
): string {
  const { symbols, width } = style
  const note = style.hideCommandHints ? 'from the stub (z)' : 'from the stub'
  const room = width - gutter - note.length - 2
  const head = fitLine(`${toOneLine(text).trim()} ${symbols.ellipsis}`, room, symbols.ellipsis)
  const skipped = [{ from: 0, to: head.length }]
  return renderSourceLine({ line, text: head, followsGap, skipped, notes: [note] }, style)[0] ?? ''
}

/** Right-aligns as many whole notes as fit after a row, or else the start of the first. */
function appendNotes(row: string, notes: string[], { paint, symbols, width }: RenderOptions): string {
  const room = width - measureWidth(row) - 2
  const choices = notes.map((_, index) => notes.slice(0, index + 1).join(symbols.separator))
  const shown =
    choices.findLast((text) => measureWidth(text) <= room) ??
    (room < minNoteWidth ? '' : fitLine(notes[0] ?? '', room, symbols.ellipsis))
  return shown ? padEnd(row, width - measureWidth(shown)) + paint('accent', shown) : row
}

/** A column's offset in the sanitized line, in which a tab is wider than in the source. */
const toOffset = (text: string, column: number): number => sanitize(text.slice(0, column)).length

/** `start` and `end` are offsets in the sanitized line. */
function paintSyntax(
  { text, tokens = [], skipped = [] }: SourceLine,
  start: number,
  end: number,
  { paint }: RenderOptions,
): string {
  const clean = sanitize(text)
  let painted = ''
  let position = start
  // A skipped range comes before the tokens in it, so its tone replaces theirs.
  const spans: (ColumnRange & { tone: Tone })[] = [
    ...skipped.map((range) => ({ ...range, tone: 'quiet' as const })),
    ...tokens.map((token) => ({ ...token, tone: syntaxTones[token.kind] })),
  ]
  for (const span of spans.sort((a, b) => a.from - b.from)) {
    const from = Math.max(position, toOffset(text, span.from))
    const to = Math.min(end, toOffset(text, span.to))
    if (from >= to) continue
    painted += clean.slice(position, from) + paint(span.tone, clean.slice(from, to))
    position = to
  }
  return painted + clean.slice(position, end)
}
