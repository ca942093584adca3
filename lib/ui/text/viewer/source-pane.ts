import { basename } from 'node:path'
import { sum } from '../../../common/collections.ts'
import type { CodeLine } from '../../../runtime/program/code-recording.ts'
import type { Canvas } from '../../format/render-options.ts'
import { pluralize, sanitize } from '../../format/text.ts'
import type { CodeView } from '../../models/code/code-view.ts'
import { findFunction } from '../../models/code/enclosing-function.ts'
import { listInputLines, rankLines } from '../../models/code/line-ranking.ts'
import { listSkippedRanges } from '../../models/code/skipped-code.ts'
import type { RunViewerState } from '../../models/viewer/viewer-state.ts'
import { type AnnotatedLine, formatCount, renderSourceLine } from './source-line.ts'
import { listSourceNotes, type SourceNote } from './source-notes.ts'

/** One source line and its notes. `isActive` is set throughout a function that ran. */
type SourceBlock = { rows: string[]; rowsWithoutNotes: string[]; isActive: boolean; isCursor: boolean }
type SourceFile = { file: string; blocks: SourceBlock[] }
/** A source line, a fold or a file name. `lineCount` is the number of source lines that it stands for. */
type Section = { rows: string[]; lineCount: number; block?: SourceBlock }

/**
 * Shows as much as fits of the functions that ran, and fills the rest of the canvas with context. Nothing is folded
 * while the learner moves the cursor. `focusRow` is the row to center if the rows don't fit. `lineCounts` has the
 * number of source lines that start on each row.
 */
export function layoutSource(viewer: RunViewerState, view: CodeView, canvas: Canvas) {
  const notes = listSourceNotes(viewer, view, canvas.symbols)
  const files = Object.keys(view.sources).map((file) => ({
    file,
    blocks: renderFile(file, view, notes, canvas),
  }))
  const blocks = files.flatMap((file) => file.blocks)
  const canFold = viewer.code?.line === undefined && view.line !== undefined
  const shown = canFold ? chooseBlocks(viewer, view, files, canvas) : new Set(blocks)
  const sections = foldBlocks(files, shown, canvas)
  const rows = sections.flatMap((section) => section.rows)
  const lineCounts = sections.flatMap(({ rows, lineCount }) =>
    rows.map((_, row) => (row === 0 ? lineCount : 0)),
  )
  const cursor = Math.max(
    0,
    sections.findIndex(({ block }) => block?.isCursor),
  )
  if (!canFold) return { rows, lineCounts, focusRow: countRows(sections.slice(0, cursor)) }
  const firstShown = sections.findIndex(({ block }) => block && shown.has(block))
  const firstRow = rows.length <= canvas.height ? 0 : countRows(sections.slice(0, firstShown))
  // Without padding, scrolling would stop early, in the middle of a wrapped line.
  while (firstRow > 0 && rows.length < firstRow + canvas.height) rows.push('')
  return { rows, lineCounts, focusRow: firstRow + Math.floor(canvas.height / 2) }
}

const countRows = (sections: Section[]) => sum(sections.map(({ rows }) => rows.length))

/**
 * Takes each group of ranked lines that fits, then the rest of their functions, and then context. The cursor's line is
 * shown even if it doesn't fit.
 */
function chooseBlocks(
  viewer: RunViewerState,
  view: CodeView,
  files: SourceFile[],
  canvas: Canvas,
): Set<SourceBlock> {
  const toBlocks = (lines: CodeLine[]) =>
    lines.flatMap(({ file, line }) => files.find((other) => other.file === file)?.blocks[line - 1] ?? [])
  const blocks = files.flatMap((file) => file.blocks)
  let shown = new Set(blocks.filter(({ isCursor }) => isCursor))
  const showIfFits = (group: SourceBlock[]) => {
    const larger = new Set([...shown, ...group])
    if (larger.size === shown.size) return
    const sections = foldBlocks(files, larger, canvas)
    const isChosen = ({ block }: Section) => block !== undefined && larger.has(block)
    // A fold at either end may scroll out of view, because the overflow marker then counts its lines.
    const inner = sections.slice(sections.findIndex(isChosen), sections.findLastIndex(isChosen) + 1)
    if (countRows(files.length > 1 ? sections : inner) <= canvas.height) shown = larger
  }
  const widen = (canShow: (block: SourceBlock) => boolean) => {
    const before = shown
    const isShown = blocks.map((block) => shown.has(block))
    for (const [index, block] of blocks.entries())
      if (canShow(block) && (isShown[index - 1] || isShown[index + 1])) showIfFits([block])
    if (shown !== before) widen(canShow)
  }
  for (const lines of rankLines(viewer, view)) showIfFits(toBlocks(lines))
  widen(({ isActive }) => isActive)
  if (viewer.explanation) for (const line of listInputLines(view)) showIfFits(toBlocks([line]))
  widen(() => true)
  return shown
}

function foldBlocks(files: SourceFile[], shown: Set<SourceBlock>, { paint, symbols }: Canvas): Section[] {
  const sections: Section[] = []
  const addLine = (block: SourceBlock) => sections.push({ rows: block.rows, lineCount: 1, block })
  for (const { file, blocks } of files) {
    if (files.length > 1) sections.push({ rows: [paint('title', sanitize(basename(file)))], lineCount: 0 })
    let folded: SourceBlock[] = []
    const endFold = () => {
      const [first] = folded
      const label = `   ${symbols.ellipsis} ${pluralize(folded.length, 'line')}`
      // Folding a single row would save nothing.
      if (folded.length === 1 && first?.rowsWithoutNotes.length === 1)
        addLine({ ...first, rows: first.rowsWithoutNotes })
      else if (first) sections.push({ rows: [paint('quiet', label)], lineCount: folded.length })
      folded = []
    }
    for (const block of blocks) {
      if (!shown.has(block)) {
        folded.push(block)
        continue
      }
      endFold()
      addLine(block)
    }
    endFold()
  }
  return sections
}

function renderFile(file: string, view: CodeView, allNotes: SourceNote[], canvas: Canvas): SourceBlock[] {
  const source = view.sources[file] ?? []
  const outline = view.outlines?.[file]
  const notes = allNotes.filter(({ line }) => line?.file === file)
  const counts = new Map<number, number>()
  // A line that resumed after an `await` has effects, but no count.
  for (const { line } of notes) if (line) counts.set(line.line, 1)
  const executed = view.steps[view.index]?.lines.filter((ran) => ran.file === file) ?? []
  for (const ran of executed) counts.set(ran.line, ran.count)
  const skipped = new Map(executed.map((ran) => [ran.line, listSkippedRanges(ran, outline)]))
  const cursor = view.line?.file === file ? view.line.line : undefined
  const active = Array.from(counts.keys(), (line) => findFunction(view, file, line))
  const cursorFunction = cursor === undefined ? undefined : findFunction(view, file, cursor)
  if (cursorFunction) active.push(cursorFunction)
  const gutter = {
    number: Math.max(3, String(source.length).length),
    count: formatCount(Math.max(...counts.values())).length,
  }
  return source.map((text, index) => {
    const number = index + 1
    const line: AnnotatedLine = {
      number,
      text,
      tokens: outline?.tokens[number] ?? [],
      count: counts.get(number) ?? 0,
      skipped: skipped.get(number) ?? [],
      isActive: active.some(({ first, last }) => first <= number && number <= last),
      isCursor: number === cursor,
      notes: notes.filter((note) => note.line?.line === number),
    }
    const rows = renderSourceLine(line, gutter, canvas)
    const rowsWithoutNotes =
      line.notes.length > 0 ? renderSourceLine({ ...line, notes: [] }, gutter, canvas) : rows
    return { rows, rowsWithoutNotes, isActive: line.isActive, isCursor: line.isCursor }
  })
}
