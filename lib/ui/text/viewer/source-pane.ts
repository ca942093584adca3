import { basename } from 'node:path'
import { maxBy, sum } from '../../../common/collections.ts'
import { startupLabel } from '../../../simulator/trace/event.ts'
import type { Canvas } from '../../format/render-options.ts'
import { pluralize, sanitize } from '../../format/text.ts'
import type { CodeView } from '../../models/code/code-view.ts'
import { listSkippedRanges } from '../../models/code/skipped-code.ts'
import type { RunViewerState } from '../../models/viewer/viewer-state.ts'
import { type AnnotatedLine, formatCount, renderSourceLine } from './source-line.ts'
import { listSourceNotes, type SourceNote } from './source-notes.ts'

/** `distance` counts lines to the nearest function that ran, so it's 0 inside one. `weight` is how much the line deserves to be in view. */
type SourceBlock = { rows: string[]; distance: number; isCursor: boolean; weight: number }
type SourceFile = { file: string; blocks: SourceBlock[] }
/** A source line, a fold or a file name. `lineCount` is the number of source lines that it stands for. */
type Section = { rows: string[]; lineCount: number; block?: SourceBlock }

/**
 * Shows every function that ran in full, and fills the rest of the canvas with the lines around them. Nothing is folded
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
  const shown = new Set(blocks.filter(({ distance }) => !canFold || distance === 0))
  let sections = foldBlocks(files, shown, canvas)
  for (const block of blocks.filter((other) => !shown.has(other)).sort((a, b) => a.distance - b.distance)) {
    const larger = foldBlocks(files, shown.add(block), canvas)
    // A fold at either end may scroll out of view, because the overflow marker then counts its lines.
    const inner = larger.slice(larger.findIndex(isLine), larger.findLastIndex(isLine) + 1)
    if (countRows(files.length > 1 ? larger : inner) > canvas.height) break
    sections = larger
  }
  const rows = sections.flatMap((section) => section.rows)
  const lineCounts = sections.flatMap(({ rows, lineCount }) =>
    rows.map((_, row) => (row === 0 ? lineCount : 0)),
  )
  const cursor = Math.max(
    0,
    sections.findIndex(({ block }) => block?.isCursor),
  )
  if (!canFold) return { rows, lineCounts, focusRow: countRows(sections.slice(0, cursor)) }
  const firstRow = countRows(sections.slice(0, findFirstInView(sections, cursor, canvas.height)))
  // Without padding, scrolling would stop early, in the middle of a wrapped line.
  while (firstRow > 0 && rows.length < firstRow + canvas.height) rows.push('')
  return { rows, lineCounts, focusRow: firstRow + Math.floor(canvas.height / 2) }
}

const isLine = ({ block }: Section) => block !== undefined
const countRows = (sections: Section[]) => sum(sections.map(({ rows }) => rows.length))

/** Where to start so that `height` rows hold the cursor's notes, and as much as possible of the code that ran. */
function findFirstInView(sections: Section[], cursor: number, height: number): number {
  if (countRows(sections) <= height) return 0
  let best = { first: cursor, weight: 0 }
  for (let first = cursor; first >= 0 && countRows(sections.slice(first, cursor + 1)) <= height; first--) {
    let freeRows = height
    let weight = 0
    for (const { rows, block } of sections.slice(first, first + height)) {
      freeRows -= rows.length
      if (freeRows >= 0) weight += block?.weight ?? 0
    }
    if (weight > best.weight || (weight === best.weight && sections[first]?.block)) best = { first, weight }
  }
  return best.first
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
      if (folded.length === 1 && first?.rows.length === 1) addLine(first)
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
    const distances = active.map(({ first, last }) => Math.max(0, first - number, number - last))
    const distance = Math.min(Number.MAX_SAFE_INTEGER, ...distances)
    const line: AnnotatedLine = {
      number,
      text,
      tokens: outline?.tokens[number] ?? [],
      count: counts.get(number) ?? 0,
      skipped: skipped.get(number) ?? [],
      isActive: distance === 0,
      isCursor: number === cursor,
      notes: notes.filter((note) => note.line?.line === number),
    }
    const rows = renderSourceLine(line, gutter, canvas)
    const weight = weighLine(line, executed[0]?.line, cursorFunction?.first)
    return { rows, distance, isCursor: line.isCursor, weight }
  })
}

/** The lines where the event and the cursor's function began weigh most, because they show how the code got here. */
function weighLine(
  { number, text, count, isActive }: AnnotatedLine,
  eventStart: number | undefined,
  functionStart: number | undefined,
): number {
  if (number === eventStart) return 20
  if (number === functionStart) return 12
  if (count > 0) return 6
  if (!/\w/.test(text)) return 0
  return isActive ? 2 : 1
}

/**
 * The innermost function of several lines around a line. A one-line handler stands alone, because the function
 * around it is the node's setup, which didn't run.
 */
function findFunction({ outlines, steps }: CodeView, file: string, line: number) {
  const functions = outlines?.[file]?.functions ?? []
  const around = functions.filter(({ first, last }) => first <= line && line <= last && first < last)
  const innermost = maxBy(around, ({ first, last }) => first - last)
  const isOneLiner = functions.some(({ first, last }) => first === line && last === line)
  const startup = steps.find(({ activity }) => activity === startupLabel)
  const isSetup =
    innermost &&
    startup?.lines.some((ran) => ran.file === file && innermost.first < ran.line && ran.line < innermost.last)
  return innermost && !(isOneLiner && isSetup) ? innermost : { first: line, last: line }
}
