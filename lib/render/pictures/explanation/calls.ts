import { pluralize } from '../../../common/format.ts'
import { getLanguage } from '../../../common/language.ts'
import type { CallExcerpt, ExcerptFunction } from '../../../report/explanation.ts'
import { shortenFunction } from '../../../report/shorten-function.ts'
import type { ColumnRange, SyntaxToken } from '../../../runtime/program/code-recording.ts'
import { listSyntaxTokens } from '../../format/highlight.ts'
import type { RenderOptions } from '../../format/render-options.ts'
import { measureIndent, renderFoldedLine, renderSourceLine } from './code.ts'
import { renderRule, toOneLine } from './row.ts'

/** `title` is that of the row's call, and `file` that of its code. A view opens on the rows that have `isFocus`. */
export type CodeRow = { text: string; title: string; file?: string; isFocus?: boolean | undefined }

type CallsLayout = {
  /** Gives a row of their own only to the key line's notes. The others appear if they fit beside their lines. */
  isCompact?: boolean
  maxFunctionLines?: number
  /** Focuses on the rest of the function from the key line, which is where a goroutine locked a mutex or waits. */
  isBlocked?: boolean | undefined
}

/** The functions of each call, below its title. The first title is left to the caller. */
export function renderCalls(calls: CallExcerpt[], style: RenderOptions, layout: CallsLayout = {}): CodeRow[] {
  const files = new Set(calls.flatMap(({ functions }) => functions.map(({ file }) => file)))
  return calls.flatMap((call) => {
    const isFirst = call === calls[0]
    const title = toOneLine(call.title)
    const rows = renderFunctions(call, style, { ...layout, isFirst, namesFiles: files.size > 1 })
    if (!isFirst) rows.unshift({ text: renderRule(style.paint('strong', title), '', style) })
    return rows.map((row) => ({ ...row, title }))
  })
}

function renderFunctions(
  { keyLine, hasThrown, functions }: CallExcerpt,
  style: RenderOptions,
  {
    isCompact,
    maxFunctionLines,
    isBlocked,
    isFirst,
    namesFiles,
  }: CallsLayout & { isFirst: boolean; namesFiles: boolean },
) {
  const { paint, symbols } = style
  const rows: Omit<CodeRow, 'title'>[] = []
  for (const [index, code] of functions.entries()) {
    const previous = functions[index - 1]
    const isNewFile = code.file !== previous?.file
    if (isNewFile && namesFiles) rows.push({ text: paint('quiet', toOneLine(code.file)) })
    const [head] = code.lines
    const hasGap = !isNewFile && Number(head?.line) - 1 !== previous?.lines.at(-1)?.line
    if (head && code.isFolded && !style.unfoldsCode) {
      const text = renderFoldedLine({ line: head.line, text: head.text, followsGap: hasGap }, style)
      rows.push({ text, file: code.file })
      continue
    }
    const { lines, dedent } = layOutFunction(code, keyLine.line, maxFunctionLines)
    const key = lines.find(({ line }) => isFirst && code.file === keyLine.file && line === keyLine.line)
    const focus = listFocusLines(lines, key, { isBlocked, hasThrown })
    for (const line of lines) {
      if (line.omission) rows.push({ text: paint('quiet', `${symbols.gap}     ${line.omission}`) })
      const isKey = line === key
      const followsGap = line === lines[0] && hasGap
      const overflow = isCompact && !isKey ? 'shorten' : 'next-row'
      for (const text of renderSourceLine({ ...line, followsGap }, style, { dedent, overflow }))
        rows.push({ text, file: code.file, isFocus: focus.includes(line) })
    }
  }
  return rows
}

function listFocusLines<Line>(
  lines: Line[],
  key: Line | undefined,
  { isBlocked, hasThrown }: Pick<CallsLayout, 'isBlocked'> & { hasThrown: boolean | undefined },
): Line[] {
  if (key === undefined) return []
  if (isBlocked) return lines.slice(Math.max(0, lines.indexOf(key) - 1))
  return hasThrown ? [key] : []
}

/** One screen lays a function out several times, and highlighting is the slow part. */
const tokensByFunction = new WeakMap<ExcerptFunction, SyntaxToken[][]>()

/** A function's lines with their syntax. `omission` counts the lines left out above one, and `dedent` is in columns. */
export function layOutFunction(code: ExcerptFunction, keyLine: number, maxLines = Infinity) {
  const tokens = tokensByFunction.getOrInsertComputed(code, () =>
    listSyntaxTokens(
      code.lines.map(({ text }) => text),
      getLanguage(code.file),
    ),
  )
  const highlighted = code.lines.map(({ skipped: first, alsoSkipped = [], ...line }, index) => {
    const skipped = first ? [first, ...alsoSkipped] : []
    return { ...line, skipped, tokens: skipped.reduce(dim, tokens[index] ?? []) }
  })
  const lines = shortenFunction(highlighted, keyLine, maxLines).map((line, index, shown) => {
    const previous = shown[index - 1]
    const omitted = previous ? line.line - previous.line - 1 : 0
    return { ...line, omission: omitted > 0 ? `${pluralize(omitted, 'line')} not shown` : undefined }
  })
  const indents = lines.filter(({ text }) => text.trim()).map(({ text }) => measureIndent(text))
  return { lines, dedent: Math.min(...indents) }
}

/** The part of a line that didn't run looks like a comment. */
function dim(tokens: SyntaxToken[], skipped: ColumnRange): SyntaxToken[] {
  return [
    ...tokens.filter(({ to }) => to <= skipped.from),
    { ...skipped, kind: 'comment' },
    ...tokens.filter(({ from }) => from >= skipped.to),
  ]
}

/** A view opens at the top, unless it must scroll to show its focus, such as the line that threw. */
export function findFirstVisibleRow(rows: CodeRow[], height: number): number {
  const start = rows.findIndex(({ isFocus }) => isFocus)
  const end = rows.findLastIndex(({ isFocus }) => isFocus) + 1
  return Math.max(0, Math.min(start, end - height))
}
