import { sum } from '../../../common/collections.ts'
import type { CodeExcerpt } from '../../../report/explanation.ts'
import type { ColumnRange, SyntaxToken } from '../../../runtime/program/code-recording.ts'
import type { Tone } from '../../format/paint.ts'
import type { RenderOptions } from '../../format/render-options.ts'
import { measureWidth, padEnd, sanitize, wrapPlain } from '../../format/text.ts'
import { fitLine, toOneLine } from './row.ts'

export type SourceLine = {
  line: number
  text: string
  hasRun?: boolean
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
const minNoteWidth = 16

const measureIndent = (text: string) => sanitize(text).length - sanitize(text).trimStart().length

/** As many of the best-ranked lines as fit in `height` rows, in source order. */
export function renderExcerpt({ lines }: CodeExcerpt, height: number, style: RenderOptions): string[] {
  const render = (count: number) => {
    const shown = lines.filter(({ rank }) => rank < count)
    const dedent = Math.min(...shown.map(({ text }) => measureIndent(text)))
    const hasSeveralFiles = shown.some(({ file }) => file !== shown[0]?.file)
    return shown.map((line, index) => [
      ...(hasSeveralFiles && line.file !== shown[index - 1]?.file
        ? [style.paint('quiet', toOneLine(line.file))]
        : []),
      ...renderSourceLine(line, style, { dedent }),
    ])
  }
  let count = Math.min(lines.length, height)
  while (count > 1 && sum(render(count).map(({ length }) => length)) > height) count--
  return render(count).flat().slice(0, height)
}

/** A long line wraps. Its notes go beside it and are shortened to fit, unless `wrapsNotes` lets them go below it. */
export function renderSourceLine(
  line: SourceLine,
  style: RenderOptions,
  { dedent = 0, wrapsNotes = false } = {},
): string[] {
  const { paint, symbols, width } = style
  const text = sanitize(line.text)
  const indent = ' '.repeat(Math.min(Math.max(0, measureIndent(text) - dedent), width / 4))
  const available = width - gutter - indent.length
  const number = paint('quiet', String(line.line).padStart(4))
  const mark = line.hasRun ? paint('accent', symbols.executed) : ' '
  let end = 0
  const parts = measureWidth(text.trim()) <= available ? [text.trim()] : wrapPlain(text.trim(), available - 2)
  const rows = parts.map((part, row) => {
    const start = text.indexOf(part, end)
    end = start + part.length
    const code = paintSyntax(line, start, end, style)
    return row === 0 ? `${number}${mark} ${indent}${code}` : `    ${mark} ${indent}  ${code}`
  })
  const notes = toOneLine(line.notes?.join(symbols.separator) ?? '')
  const last = rows.pop() ?? ''
  const room = width - measureWidth(last) - 2
  if (wrapsNotes && measureWidth(notes) > room)
    return [
      ...rows,
      last,
      ...wrapPlain(notes, available - 2).map(
        (part) => `${' '.repeat(gutter + 2)}${indent}${paint('accent', part)}`,
      ),
    ]
  if (notes === '' || room < Math.min(minNoteWidth, measureWidth(notes))) return [...rows, last]
  const shown = fitLine(notes, room, symbols.ellipsis)
  return [...rows, padEnd(last, width - measureWidth(shown)) + paint('accent', shown)]
}

/** `start` and `end` are offsets in the sanitized line, in which a tab is wider than in the source. */
function paintSyntax(
  { text, tokens = [], skipped = [] }: SourceLine,
  start: number,
  end: number,
  { paint }: RenderOptions,
): string {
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
