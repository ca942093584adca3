import { maxBy } from '../../../common/collections.ts'
import type { SourceOutline } from '../../../runtime/program/code-recording.ts'
import type { RenderOptions } from '../../format/render-options.ts'
import { sanitize } from '../../format/text.ts'
import type { CodeView } from '../../models/code/code-view.ts'
import { findFunction } from '../../models/code/enclosing-function.ts'
import { listSkippedRanges } from '../../models/code/skipped-code.ts'
import type { RunViewerState } from '../../models/viewer/viewer-state.ts'
import { type AnnotatedLine, formatCount, measureIndent, renderSourceLine } from './source-line.ts'
import { listSourceNotes, type SourceNote } from './source-notes.ts'

/** One source line and its notes. */
export type SourceBlock = {
  rows: string[]
  /** Set throughout a function that ran. */
  hasRun: boolean
  isCursor: boolean
  isInFunction: boolean
  /** A `closer` has only the brackets that end a function. */
  content: 'code' | 'closer' | 'blank'
}
export type SourceFile = { file: string; blocks: SourceBlock[] }

/** Renders every line of the program for the step on display. */
export function renderSourceFiles(
  viewer: RunViewerState,
  view: CodeView,
  style: RenderOptions,
): SourceFile[] {
  const notes = listSourceNotes(viewer, view, style.symbols)
  return Object.keys(view.sources).map((file) => ({ file, blocks: renderFile(file, view, notes, style) }))
}

function renderFile(
  file: string,
  view: CodeView,
  allNotes: SourceNote[],
  style: RenderOptions,
): SourceBlock[] {
  const source = view.sources[file] ?? []
  const outline = view.outlines?.[file]
  const notes = allNotes.filter(({ line }) => line?.file === file)
  const counts = new Map<number, number>()
  // A line that resumed after an `await` has effects, but no count.
  for (const { kind, line } of notes) if (line && kind === 'effect') counts.set(line.line, 1)
  const executed = view.steps[view.index]?.lines.filter((ran) => ran.file === file) ?? []
  for (const ran of executed) counts.set(ran.line, ran.count)
  const skipped = new Map(executed.map((ran) => [ran.line, listSkippedRanges(ran, outline)]))
  const cursor = view.line?.file === file ? view.line.line : undefined
  const active = Array.from(counts.keys(), (line) => findFunction(view, file, line))
  const cursorFunction = cursor === undefined ? undefined : findFunction(view, file, cursor)
  const body = findWrappedBody(source, outline)
  const gutter = {
    number: Math.max(3, String(source.length).length),
    count: formatCount(Math.max(...counts.values())).length,
  }
  return source.map((text, index) => {
    const number = index + 1
    const hasRun = active.some((range) => contains(range, number))
    const line: AnnotatedLine = {
      number,
      text,
      dedent: body && contains(body, number) ? body.indent : 0,
      tokens: outline?.tokens[number] ?? [],
      count: counts.get(number) ?? 0,
      skipped: skipped.get(number) ?? [],
      isActive: hasRun || contains(cursorFunction, number),
      isCursor: number === cursor,
      notes: notes.filter((note) => note.line?.line === number),
    }
    const rows = renderSourceLine(line, gutter, style)
    const isInFunction = outline?.functions.some((range) => contains(range, number)) ?? false
    return { rows, hasRun, isInFunction, isCursor: line.isCursor, content: classifyLine(line, outline) }
  })
}

function classifyLine(
  { text, number, dedent = 0 }: AnnotatedLine,
  outline: SourceOutline | undefined,
): SourceBlock['content'] {
  if (text.trim() === '') return 'blank'
  const isOutermost = measureIndent(sanitize(text)) <= dedent
  const endsFunction = outline?.functions.some(({ last }) => last === number)
  return isOutermost && endsFunction && /^[\s});]+$/.test(text) ? 'closer' : 'code'
}

type LineRange = { first: number; last: number }

const contains = (range: LineRange | undefined, line: number) =>
  range !== undefined && range.first <= line && line <= range.last

/** The body of a function that wraps most of the file, as a node's setup does. Its indentation only makes lines wrap. */
function findWrappedBody(source: string[], outline: SourceOutline | undefined) {
  const longest = maxBy(outline?.functions ?? [], ({ first, last }) => last - first)
  if (longest === undefined || longest.last - longest.first < source.length / 2) return undefined
  const lines = source.slice(longest.first, longest.last - 1).filter((text) => text.trim() !== '')
  const indent = Math.min(...lines.map((text) => measureIndent(sanitize(text))))
  return { first: longest.first + 1, last: longest.last - 1, indent }
}
