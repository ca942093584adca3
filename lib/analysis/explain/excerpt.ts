import path from 'node:path'
import { formatExactTime } from '../../common/format.ts'
import type { CodeExcerpt } from '../../report/explanation.ts'
import type { CodeLine, CodeStep } from '../../runtime/program/code-recording.ts'
import type { RankContext } from './rank-calls.ts'
import { rankLines } from './rank-lines.ts'
import { annotateCall, describeCall, describeEdit, describeTimer } from './wording.ts'

/** More than a tall terminal shows. */
const maxLines = 32
const maxNotesPerLine = 2
/** A generated or minified line would otherwise be copied into every saved report, once per event. */
const maxLineLength = 500

/** The lines that explain one call. */
export function buildExcerpt(call: CodeStep, context: RankContext): CodeExcerpt {
  const { calls, subject } = context
  const { source, recording } = calls
  const ran = source.expand(call.lines)
  const ranked = rankLines(call, context).slice(0, maxLines)
  const earlier = calls.findInputs(call).map(({ call: writer, edit }) => ({
    line: edit.line,
    text: `at ${formatExactTime(writer.at)}: ${describeEdit(edit, subject.isMentionedIn)}`,
  }))
  // A partial recording can't tell how often a timer fires in the whole run.
  const timers =
    recording.until === undefined
      ? calls.timersOf(call.node).filter(({ setBy }) => setBy !== call && setBy.at <= call.at)
      : []
  const own = annotateCall(call, calls, subject.isMentionedIn)
  const isAt = (line: CodeLine) => (note: { line: CodeLine | undefined }) =>
    note.line?.line === line.line && note.line.file === line.file
  const lines = source.lines.flatMap((line) => {
    const rank = ranked.indexOf(line)
    if (rank === -1) return []
    const timer = timers.findLast(isAt(line))
    const others = ran.has(line)
      ? []
      : [earlier.find(isAt(line))?.text ?? (timer && describeTimer(timer)) ?? []].flat()
    return {
      file: path.relative(path.dirname(recording.file), line.file).replaceAll(path.sep, '/'),
      line: line.line,
      text: line.text.length > maxLineLength ? `${line.text.slice(0, maxLineLength)}...` : line.text,
      hasRun: ran.has(line),
      notes: [...own.filter(isAt(line)).map(({ text }) => text), ...others].slice(0, maxNotesPerLine),
      rank,
    }
  })
  return {
    title: describeCall(call, calls),
    node: call.node,
    at: call.at,
    eventId: call.eventId,
    lines,
  }
}
