import type { ColumnRange, SyntaxToken } from '../../../runtime/program/code-recording.ts'
import type { Tone } from '../../format/paint.ts'
import type { RenderOptions } from '../../format/render-options.ts'
import { measureWidth, padEnd, sanitize, wrapPlain } from '../../format/text.ts'
import type { SourceNote } from './source-notes.ts'

/** `count` is how often the line ran. `isActive` is set throughout a function that ran. */
export type AnnotatedLine = {
  number: number
  text: string
  tokens: SyntaxToken[]
  count: number
  /** The parts that didn't run, of a line that did. */
  skipped: ColumnRange[]
  isActive: boolean
  isCursor: boolean
  notes: SourceNote[]
}

/** In columns. `count` is 0 if no line ran more than once. */
export type GutterWidths = { number: number; count: number }

const syntaxTones: Record<SyntaxToken['kind'], Tone> = {
  keyword: 'keyword',
  literal: 'literal',
  comment: 'quiet',
}

export const formatCount = (count: number) => (count > 1 ? ` ${count}x` : '')

/** The screen rows of one source line and its notes. */
export function renderSourceLine(line: AnnotatedLine, gutter: GutterWidths, style: RenderOptions): string[] {
  const { paint, symbols, width } = style
  const text = sanitize(line.text)
  const margin = ' '.repeat(1 + gutter.number + gutter.count)
  const indent = ' '.repeat(Math.min(text.length - text.trimStart().length, width / 4))
  const available = width - margin.length - 2 - indent.length
  const number = ((line.isCursor && symbols.pointer) || ' ') + String(line.number).padStart(gutter.number)
  const label =
    paint(line.isCursor ? 'selected' : 'quiet', number) +
    paint('accent', formatCount(line.count).padStart(gutter.count))
  const glyph = line.skipped.length > 0 ? symbols.partlyExecuted : symbols.executed
  const mark = line.count > 0 ? paint('accent', glyph) : ' '
  let end = 0
  const rows = wrapHanging(text.trim(), available).map((part, row) => {
    const start = text.indexOf(part, end)
    end = start + part.length
    const code = line.isActive ? paintSyntax(line, start, end, style) : paint('quiet', part)
    return row === 0 ? `${label}${mark} ${indent}${code}` : `${margin}${mark} ${indent}  ${code}`
  })

  const last = rows.pop() ?? ''
  let values = ''
  const effects: SourceNote[] = []
  for (const note of line.notes)
    if (note.kind !== 'effect' && measureWidth(last + values + note.text) + 2 <= width)
      values += `  ${paint(note.tone, note.text)}`
    else if (note.kind !== 'value') effects.push(note)
  rows.push(values ? padEnd(last, width - measureWidth(values)) + values : last)

  return [...rows, ...renderEffects(effects, available, style).map((row) => `${margin}  ${indent}${row}`)]
}

/** The effects share a row if they fit, which leaves more rows for the code. */
function renderEffects(effects: SourceNote[], width: number, { paint, symbols }: RenderOptions): string[] {
  if (effects.length === 0) return []
  const corner = paint('accent', symbols.axis.corner)
  const joined = `${corner} ${effects.map(({ tone, text }) => paint(tone, text)).join(symbols.separator)}`
  if (measureWidth(joined) <= width) return [joined]
  return effects.flatMap(({ tone, text }) =>
    wrapPlain(text, width - 2).map((part, row) => `${row === 0 ? corner : ' '} ${paint(tone, part)}`),
  )
}

/** Leaves two columns to indent the continuation rows. */
function wrapHanging(text: string, width: number): string[] {
  return text.length <= width ? [text] : wrapPlain(text, width - 2)
}

/** `start` and `end` are offsets in the sanitized line, in which a tab is wider than in the source. */
function paintSyntax(
  { text, tokens, skipped }: AnnotatedLine,
  start: number,
  end: number,
  { paint }: RenderOptions,
) {
  const clean = sanitize(text)
  const toOffset = (column: number) => (clean === text ? column : sanitize(text.slice(0, column)).length)
  let painted = ''
  let position = start
  // A skipped range comes before the tokens in it, so its tone replaces theirs.
  const spans: (ColumnRange & { tone: Tone })[] = [
    ...skipped.map((range) => ({ ...range, tone: 'quiet' as const })),
    ...tokens.map((token) => ({ ...token, tone: syntaxTones[token.kind] })),
  ]
  for (const span of spans.sort((a, b) => a.from - b.from)) {
    const from = Math.max(position, toOffset(span.from))
    const to = Math.min(end, toOffset(span.to))
    if (from >= to) continue
    painted += clean.slice(position, from) + paint(span.tone, clean.slice(from, to))
    position = to
  }
  return painted + clean.slice(position, end)
}
