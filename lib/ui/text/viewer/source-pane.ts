import { basename } from 'node:path'
import { sum } from '../../../common/collections.ts'
import type { CodeLine } from '../../../runtime/program/code-recording.ts'
import { startupLabel } from '../../../simulator/trace/event.ts'
import type { Canvas, RenderOptions } from '../../format/render-options.ts'
import { pluralize, sanitize } from '../../format/text.ts'
import type { CodeView } from '../../models/code/code-view.ts'
import { findFunction } from '../../models/code/enclosing-function.ts'
import { listInputLines, rankLines } from '../../models/code/line-ranking.ts'
import type { RunViewerState } from '../../models/viewer/viewer-state.ts'
import { renderSourceFiles, type SourceBlock, type SourceFile } from './source-blocks.ts'

/** A source line, a fold or a file name. `lineCount` is the number of source lines that it stands for. */
type Section = { rows: string[]; lineCount: number; block?: SourceBlock }

/**
 * Shows as much as fits of the functions that ran, and fills the rest of the canvas with context. Nothing is folded
 * while the learner moves the cursor. `focusRow` is the row to center if the rows don't fit. `lineCounts` has the
 * number of source lines that start on each row.
 */
export function layoutSource(
  viewer: RunViewerState,
  view: CodeView,
  canvas: Canvas,
  files = renderSourceFiles(viewer, view, canvas),
) {
  const blocks = files.flatMap((file) => file.blocks)
  const canFold = viewer.code?.line === undefined && view.line !== undefined
  const shown = canFold ? chooseBlocks(viewer, view, files, canvas) : new Set(blocks)
  const sections = foldBlocks(files, shown, canvas)
  const rows = sections.flatMap((section) => section.rows)
  const lineCounts = countLinesByRow(sections)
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

/** A line that is omitted without a fold counts toward the next row. */
function countLinesByRow(sections: Section[]): number[] {
  const counts = Array<number>(countRows(sections)).fill(0)
  let row = 0
  for (const { rows, lineCount } of sections) {
    counts[row] = (counts[row] ?? 0) + lineCount
    row += rows.length
  }
  return counts
}

const countRows = (sections: Section[]) => sum(sections.map(({ rows }) => rows.length))

const isCode = ({ content }: SourceBlock) => content === 'code'

/** The rows that it takes to show every function that ran, and the lines that changed what those functions read. */
export function countNeededRows(
  viewer: RunViewerState,
  view: CodeView,
  files: SourceFile[],
  style: RenderOptions,
): number {
  const active = files.flatMap(({ blocks }) =>
    blocks.filter(({ hasRun, content }) => hasRun && content !== 'blank'),
  )
  return countShownRows(
    files,
    new Set([...active, ...toBlocks(files, listInputs(viewer, view).changes)]),
    style,
  )
}

/** Only a failure calls for code from other events. `others` are mostly declarations. */
function listInputs({ explanation, code }: RunViewerState, view: CodeView) {
  const inputs = explanation ? listInputLines(view, code?.reason) : []
  return {
    changes: inputs.filter(({ writer }) => writer !== undefined),
    others: inputs.filter(({ writer }) => writer === undefined),
  }
}

function toBlocks(files: SourceFile[], lines: CodeLine[]): SourceBlock[] {
  return lines.flatMap(({ file, line }) => files.find((other) => other.file === file)?.blocks[line - 1] ?? [])
}

function countShownRows(files: SourceFile[], shown: Set<SourceBlock>, style: RenderOptions): number {
  const sections = foldBlocks(files, shown, style)
  if (files.length > 1) return countRows(sections)
  const isChosen = ({ block }: Section) => block !== undefined && shown.has(block)
  // A fold at either end may scroll out of view, because the overflow marker then counts its lines.
  return countRows(sections.slice(sections.findIndex(isChosen), sections.findLastIndex(isChosen) + 1))
}

/**
 * Takes what fits of the following, in order: the cursor's whole function, each group of ranked lines, the rest of their
 * functions, the code that wrote the step's inputs, and context. The cursor's line is shown even if it doesn't fit.
 */
function chooseBlocks(
  viewer: RunViewerState,
  view: CodeView,
  files: SourceFile[],
  canvas: Canvas,
): Set<SourceBlock> {
  const listFunctionBlocks = ({ file, line }: CodeLine) => {
    const { first, last } = findFunction(view, file, line)
    const lines = files.find((other) => other.file === file)?.blocks.slice(first - 1, last) ?? []
    return lines.filter(isCode)
  }
  const allBlocks = files.flatMap((file) => file.blocks)
  const blocks = allBlocks.filter(isCode)
  let shown = new Set(allBlocks.filter(({ isCursor }) => isCursor))
  const showIfFits = (group: SourceBlock[]) => {
    const larger = new Set([...shown, ...group])
    if (larger.size > shown.size && countShownRows(files, larger, canvas) <= canvas.height) shown = larger
  }
  const widen = (canShow: (block: SourceBlock) => boolean, among = blocks) => {
    const before = shown
    const isShown = among.map((block) => shown.has(block))
    for (const [index, block] of among.entries())
      if (canShow(block) && (isShown[index - 1] || isShown[index + 1])) showIfFits([block])
    if (shown !== before) widen(canShow, among)
  }
  if (view.line) showIfFits(listFunctionBlocks(view.line))
  for (const lines of rankLines(viewer, view)) showIfFits(toBlocks(files, lines))
  showIfFits(blocks.filter(({ hasRun }) => hasRun))
  widen(({ hasRun }) => hasRun)
  const { changes, others } = listInputs(viewer, view)
  for (const block of toBlocks(files, changes)) showIfFits([block])
  widen(({ content }) => content === 'closer', allBlocks)
  const writers = new Set(changes.flatMap(listFunctionBlocks))
  widen((block) => writers.has(block))
  // A helper often computes what its caller stores.
  const helpers = changes.flatMap(({ writer }) =>
    writer && writer.activity !== startupLabel ? writer.lines : [],
  )
  for (const line of helpers) showIfFits(listFunctionBlocks(line))
  for (const block of toBlocks(files, others)) showIfFits([block])
  // Next to a fold, a fragment of another function distracts, so it comes last, along with the imports.
  const isShown = (block: SourceBlock) => shown.has(block)
  const inner = new Set(blocks.slice(blocks.findIndex(isShown), blocks.findLastIndex(isShown)))
  showIfFits([...inner])
  widen((block) => !inner.has(block) && block.isInFunction, allBlocks)
  widen(() => true, allBlocks)
  return shown
}

function foldBlocks(
  files: SourceFile[],
  shown: Set<SourceBlock>,
  { paint, symbols }: RenderOptions,
): Section[] {
  const sections: Section[] = []
  const addLine = (block: SourceBlock) => sections.push({ rows: block.rows, lineCount: 1, block })
  for (const { file, blocks } of files) {
    if (files.length > 1) sections.push({ rows: [paint('title', sanitize(basename(file)))], lineCount: 0 })
    let folded: SourceBlock[] = []
    const endFold = () => {
      const label = `   ${symbols.ellipsis} ${pluralize(folded.length, 'line')}`
      const isAtEdge = folded[0] === blocks[0] || folded.at(-1) === blocks.at(-1)
      // A fold takes a row, so it never stands for a single line of code. The line numbers show smaller gaps.
      if (folded.filter(isCode).length > 1)
        sections.push({ rows: [paint('quiet', label)], lineCount: folded.length })
      else
        for (const block of folded)
          addLine(isAtEdge || block.content !== 'blank' ? block : { ...block, rows: [] })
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
