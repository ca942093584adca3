import type { CallIndex } from '../../../analysis/explain/calls.ts'
import { findMarkedLines } from '../../../analysis/explain/marked-lines.ts'
import { listSkippedRanges } from '../../../analysis/explain/source-index.ts'
import { annotateCall } from '../../../analysis/explain/wording.ts'
import { formatSourcePath } from '../../../common/file-name.ts'
import type { CodeLine, RecordedCall } from '../../../runtime/program/code-recording.ts'
import type { RenderOptions } from '../../format/render-options.ts'
import { renderSourceLine } from './code.ts'
import { toOneLine } from './row.ts'

export function nameSourceFile(file: string, { recording }: CallIndex): string {
  return toOneLine(formatSourcePath(file, recording))
}

/** The whole program, marked with what one call did. `focusRow` has the line `focus`. */
export function renderCallListing(
  call: RecordedCall,
  focus: CodeLine | undefined,
  calls: CallIndex,
  style: RenderOptions,
) {
  const { source, recording } = calls
  const marked = findMarkedLines(call, calls)
  const notes = annotateCall(call, calls)
  const focused = focus && source.get(focus)
  const rows: string[] = []
  let focusRow = 0
  for (const line of source.lines) {
    const isHere = (other: { file: string; line: number }) =>
      other.file === line.file && other.line === line.line
    const executed = call.lines.find(isHere)
    const outline = recording.outlines[line.file]
    if (line.line === 1 && Object.keys(recording.sources).length > 1)
      rows.push(style.paint('title', nameSourceFile(line.file, calls)))
    if (line === focused) focusRow = rows.length
    const own = notes.filter((note) => isHere(note.line))
    const count = executed && executed.count > 1 ? [`ran ${executed.count} times`] : []
    rows.push(
      ...renderSourceLine(
        {
          ...line,
          hasRun: marked.has(line),
          tokens: outline?.tokens[line.line],
          skipped: listSkippedRanges(line, call, recording.outlines),
          notes: [...own.map(({ text }) => text), ...count],
        },
        style,
        { overflow: own.some(({ kind }) => kind === 'effect') ? 'wrap' : 'shorten' },
      ),
    )
  }
  return { rows, focusRow }
}
