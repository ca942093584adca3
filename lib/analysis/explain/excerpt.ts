import path from 'node:path'
import type { CallExcerpt, ExcerptFunction } from '../../report/explanation.ts'
import { shortenFunction } from '../../report/shorten-function.ts'
import type { CodeLine, RecordedCall } from '../../runtime/program/code-recording.ts'
import type { CallIndex } from './calls.ts'
import { type IndexedLine, listSkippedRanges, maxLineLength } from './source-index.ts'
import { removesSubject, type Subject } from './subject.ts'
import { findThrowSite } from './throw-site.ts'
import { annotateCall, describeCall, describeTimer } from './wording.ts'

const maxNotesPerLine = 4
/** Bounds the size of a saved report. Only generated code has longer functions. */
const maxFunctionLines = 300

/** Each call, as the functions that ran in it. A function appears only once, under the first call that ran it. */
export function buildExcerpts(shown: RecordedCall[], subject: Subject, calls: CallIndex): CallExcerpt[] {
  const seen = new Set<string>()
  return shown.flatMap((call) => {
    const excerpt = buildExcerpt(call, subject, calls)
    const functions = excerpt?.functions.filter((code) => !seen.has(identify(code))) ?? []
    for (const code of functions) seen.add(identify(code))
    return excerpt && functions.length > 0 ? { ...excerpt, functions } : []
  })
}

const identify = ({ file, lines }: ExcerptFunction) => `${file}:${lines[0]?.line}+${lines.length}`

/** Returns undefined if the call ran none of the learner's lines. */
function buildExcerpt(call: RecordedCall, subject: Subject, calls: CallIndex): CallExcerpt | undefined {
  const { source, recording } = calls
  const timer = calls.firedTimer(call)
  const timerLine = timer?.line && source.get(timer.line)
  const thrown = findThrowSite(calls)
  const errorLine = thrown?.call === call ? thrown.line : undefined
  const keyLine = errorLine ?? (subject.isLate && timerLine ? timerLine : findKeyLine(call, subject, calls))
  if (keyLine === undefined) return undefined
  const ran = source.expand(call.lines)
  const functions = source.listFunctions(call)
  // Any value may be the one that caused an error.
  const notes = annotateCall(call, calls, subject).filter(({ kind }) => errorLine || kind !== 'value')
  if (errorLine) notes.unshift({ line: errorLine, text: 'threw here', kind: 'effect' })

  // In `node.every(200, round)`, the interval is part of the handler, although it's outside the function.
  if (timer && timerLine && !ran.has(timerLine)) {
    if (!functions.flat().includes(timerLine)) functions.unshift([...source.expand([timerLine])])
    notes.push({ line: timerLine, text: describeTimer(timer, calls), kind: 'effect' })
  }
  functions.unshift(...source.listConstants(functions.flat()).map((line) => [line]))

  const nameFile = ({ file }: CodeLine) =>
    path.relative(path.dirname(recording.file), file).replaceAll(path.sep, '/')
  const findSkipped = (line: IndexedLine) => {
    const executed = call.lines.find((other) => source.get(other) === line)
    const ranges = executed ? listSkippedRanges(executed, recording.outlines[line.file]) : []
    const [first] = ranges.sort((a, b) => a.from - b.from)
    return first && { skipped: { from: first.from, to: Math.min(first.to, line.text.length) } }
  }
  const describeLine = (line: IndexedLine) => ({
    line: line.line,
    text: line.text.length > maxLineLength ? `${line.text.slice(0, maxLineLength)}...` : line.text,
    hasRun: ran.has(line),
    ...findSkipped(line),
    notes: notes
      .filter((note) => source.get(note.line) === line)
      .slice(0, maxNotesPerLine)
      .map(({ text }) => text),
  })
  return {
    title: describeCall(call, calls),
    node: call.node,
    at: call.at,
    eventId: call.eventId,
    keyLine: { file: nameFile(keyLine), line: keyLine.line },
    functions: functions.map((lines) => ({
      file: nameFile(lines[0] ?? keyLine),
      lines: shortenFunction(lines, keyLine.line, maxFunctionLines).map(describeLine),
    })),
  }
}

/** The last line to compare something, drop the failure's value or send the blamed message. Without one, the last edit. */
function findKeyLine(call: RecordedCall, subject: Subject, calls: CallIndex): IndexedLine | undefined {
  const edits = calls.editsOf(call)
  const executed = calls.source.listInOrder(call.lines)
  const findLast = (actions: { line?: CodeLine | undefined }[]) => {
    const lines = calls.source.listInOrder(actions.flatMap(({ line }) => line ?? []))
    return executed.findLast((line) => lines.includes(line))
  }
  const decisive = [
    ...(call.locals ?? []).filter(({ isOperand }) => isOperand),
    ...edits.filter((edit) => removesSubject(edit, subject)),
    ...call.sends.filter(({ eventId }) => eventId === subject.cause?.eventId),
  ]
  return findLast(decisive) ?? findLast(edits) ?? executed.at(-1)
}
