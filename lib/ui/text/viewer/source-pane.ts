import { basename } from 'node:path'
import { maxBy } from '../../../common/collections.ts'
import type { SourceOutline } from '../../../runtime/program/code-recording.ts'
import type { Canvas } from '../../format/render-options.ts'
import { pluralize, sanitize } from '../../format/text.ts'
import type { CodeView } from '../../models/code/code-view.ts'
import type { RunViewerState } from '../../models/viewer/viewer-state.ts'
import { type AnnotatedLine, formatCount, renderSourceLine } from './source-line.ts'
import { listSourceNotes, type SourceNote } from './source-notes.ts'

/** `distance` counts lines to the nearest function that ran, so it's 0 inside one. */
type SourceBlock = { rows: string[]; distance: number; isCursor: boolean; startsCursorFunction: boolean }
type SourceFile = { file: string; blocks: SourceBlock[] }

const maxEnclosingLines = 20

/**
 * Shows every function that ran in full, and fills the rest of the canvas with the lines around them. Nothing is folded
 * while the learner moves the cursor. `focusRow` is the row to center if the rows don't fit.
 */
export function layoutSource(viewer: RunViewerState, view: CodeView, canvas: Canvas) {
  const notes = listSourceNotes(viewer, view, canvas.symbols)
  const files = Object.keys(view.sources).map((file) => ({
    file,
    blocks: renderFile(file, view, notes, canvas),
  }))
  const blocks = files.flatMap((file) => file.blocks)
  const canFold = viewer.code?.line === undefined && view.line !== undefined
  const shown = new Set(blocks.filter(({ distance }) => !canFold || distance === 0))
  let layout = joinBlocks(files, shown, canvas)
  for (const block of blocks.filter((other) => !shown.has(other)).sort((a, b) => a.distance - b.distance)) {
    const larger = joinBlocks(files, shown.add(block), canvas)
    if (larger.rows.length > canvas.height) break
    layout = larger
  }
  const { rows, cursorRow, cursorEnd, functionRow } = layout
  if (!canFold) return { rows, focusRow: cursorRow }
  // Starts at the function's first line, unless that would hide the cursor's notes. The overflow marker takes a row.
  const visible = canvas.height - 1
  const half = Math.floor(visible / 2)
  if (cursorEnd - functionRow <= visible) return { rows, focusRow: functionRow + half }
  return { rows, focusRow: Math.min(cursorRow + half, Math.floor((cursorRow + cursorEnd - 1) / 2)) }
}

function joinBlocks(files: SourceFile[], shown: Set<SourceBlock>, { paint, symbols }: Canvas) {
  const rows: string[] = []
  const layout = { rows, cursorRow: 0, cursorEnd: 0, functionRow: 0 }
  for (const { file, blocks } of files) {
    if (files.length > 1) rows.push(paint('title', sanitize(basename(file))))
    let folded: SourceBlock[] = []
    const endFold = () => {
      const [first] = folded
      // Folding a single row would save nothing.
      if (folded.length === 1 && first?.rows.length === 1) rows.push(...first.rows)
      else if (first) rows.push(paint('quiet', `   ${symbols.ellipsis} ${pluralize(folded.length, 'line')}`))
      folded = []
    }
    for (const block of blocks) {
      if (!shown.has(block)) {
        folded.push(block)
        continue
      }
      endFold()
      if (block.startsCursorFunction) layout.functionRow = rows.length
      if (block.isCursor) layout.cursorRow = rows.length
      rows.push(...block.rows)
      if (block.isCursor) layout.cursorEnd = rows.length
    }
    endFold()
  }
  return layout
}

function renderFile(file: string, view: CodeView, allNotes: SourceNote[], canvas: Canvas): SourceBlock[] {
  const source = view.sources[file] ?? []
  const outline = view.outlines?.[file]
  const notes = allNotes.filter(({ line }) => line?.file === file)
  const counts = new Map<number, number>()
  // A line that resumed after an `await` has effects, but no count.
  for (const { line } of notes) if (line) counts.set(line.line, 1)
  for (const ran of view.steps[view.index]?.lines ?? [])
    if (ran.file === file) counts.set(ran.line, ran.count)
  const cursor = view.line?.file === file ? view.line.line : undefined
  const active = Array.from(counts.keys(), (line) => findFunction(outline, line))
  const cursorFunction = cursor === undefined ? undefined : findFunction(outline, cursor)
  if (cursorFunction) active.push(cursorFunction)
  const gutter = {
    number: Math.max(3, String(source.length).length),
    count: formatCount(Math.max(...counts.values())).length,
  }
  return source.map((text, index) => {
    const number = index + 1
    const distances = active.map(({ first, last }) => Math.max(0, first - number, number - last))
    const distance = Math.min(Number.MAX_SAFE_INTEGER, ...distances)
    const line: AnnotatedLine = {
      number,
      text,
      tokens: outline?.tokens[number] ?? [],
      count: counts.get(number) ?? 0,
      isActive: distance === 0,
      isCursor: number === cursor,
      notes: notes.filter((note) => note.line?.line === number),
    }
    const rows = renderSourceLine(line, gutter, canvas)
    return { rows, distance, isCursor: line.isCursor, startsCursorFunction: number === cursorFunction?.first }
  })
}

/**
 * The innermost function of several lines around a line. A one-line handler stands alone, because the long function
 * around it is the node's setup, which didn't run.
 */
function findFunction(outline: SourceOutline | undefined, line: number) {
  const functions = outline?.functions ?? []
  const around = functions.filter(({ first, last }) => first <= line && line <= last && first < last)
  const innermost = maxBy(around, ({ first, last }) => first - last)
  const isOneLiner = functions.some(({ first, last }) => first === line && last === line)
  const isSetup = innermost && innermost.last - innermost.first > maxEnclosingLines
  return innermost && !(isOneLiner && isSetup) ? innermost : { first: line, last: line }
}
