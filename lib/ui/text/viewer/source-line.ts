import type { ColumnRange, SyntaxToken } from '../../../runtime/program/code-recording.ts'
import type { Tone } from '../../format/paint.ts'
import type { RenderOptions } from '../../format/render-options.ts'
import { measureWidth, padEnd, sanitize, wrapPlain } from '../../format/text.ts'
import type { SourceNote } from './source-notes.ts'

/** `count` is how often the line ran. `isActive` is set throughout a function that ran. */
export type AnnotatedLine = {
  number: number
  text: string
  /** How many columns of indentation to omit. */
  dedent?: number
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

export const measureIndent = (text: string) => text.length - text.trimStart().length

/** The screen rows of one source line and its notes. */
export function renderSourceLine(line: AnnotatedLine, gutter: GutterWidths, style: RenderOptions): string[] {
  const { paint, symbols, width } = style
  const text = sanitize(line.text)
  const margin = ' '.repeat(1 + gutter.number + gutter.count)
  const depth = Math.max(0, measureIndent(text) - (line.dedent ?? 0))
  const indent = ' '.repeat(Math.min(depth, width / 4))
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
  const { beside, below } = placeNotes(line.notes, width - measureWidth(last) - 2, style)
  const notes = joinNotes(beside, style)
  rows.push(notes ? padEnd(last, width - measureWidth(notes)) + notes : last)

  return [...rows, ...renderEffects(below, available, style).map((row) => `${margin}  ${indent}${row}`)]
}

/** `room` is the number of free columns beside the line. */
function placeNotes(notes: SourceNote[], room: number, style: RenderOptions) {
  const beside: SourceNote[] = []
  const below: SourceNote[] = []
  const isOptional = ({ kind }: SourceNote) => kind === 'value'
  for (const note of notes.toSorted((a, b) => Number(isOptional(a)) - Number(isOptional(b)))) {
    // An effect may continue the previous one, as in "and 2 more changes".
    const isInOrder = note.kind !== 'effect' || below.length === 0
    if (isInOrder && measureWidth(joinNotes([...beside, note], style)) <= room) beside.push(note)
    else if (!isOptional(note)) below.push(note)
  }
  return { beside, below }
}

function joinNotes(notes: SourceNote[], { paint, symbols }: RenderOptions): string {
  return notes.map(({ tone, text }) => paint(tone, text)).join(paint('quiet', symbols.separator))
}

/** The effects share a row if they fit, which leaves more rows for the code. */
function renderEffects(effects: SourceNote[], width: number, style: RenderOptions): string[] {
  const { paint, symbols } = style
  if (effects.length === 0) return []
  const corner = paint('accent', symbols.axis.corner)
  const joined = `${corner} ${joinNotes(effects, style)}`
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

export function renderGutterLegend({ paint, symbols }: RenderOptions): string {
  const entries = [
    [symbols.executed, 'ran'],
    [symbols.partlyExecuted, 'partly ran'],
    ['2x', 'ran twice'],
  ] as const
  return entries.map(([mark, meaning]) => `${paint('accent', mark)} ${paint('quiet', meaning)}`).join('  ')
}
