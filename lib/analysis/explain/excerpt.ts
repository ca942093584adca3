import { formatSourcePath } from '../../common/file-name.ts'
import type { CallExcerpt, ExcerptFunction } from '../../report/explanation.ts'
import { shortenFunction } from '../../report/shorten-function.ts'
import type { CodeLine, RecordedCall } from '../../runtime/program/code-recording.ts'
import { startupLabel } from '../../simulator/trace/event.ts'
import type { CallIndex } from './calls.ts'
import { listEmptyLoops } from './empty-loops.ts'
import { listGoTraps } from './go-traps.ts'
import { findMarkedLines } from './marked-lines.ts'
import { type IndexedLine, listSkippedRanges, maxLineLength } from './source-index.ts'
import { editsSubject, removesSubject, type Subject } from './subject.ts'
import { findThrowSite } from './throw-site.ts'
import { annotateCall, describeCall, describeTimer, type LineNote } from './wording.ts'

const maxNotesPerLine = 4
/** Bounds the size of a saved report. Only generated code has longer functions. */
const maxFunctionLines = 300

/**
 * Each call, as the functions that ran in it. A function appears only once, under the first call that ran it. An exchange
 * repeats one if other lines of it ran.
 */
export function buildExcerpts(
  paired: RecordedCall[],
  failing: RecordedCall | undefined,
  subject: Subject,
  calls: CallIndex,
  exchange: RecordedCall[] = [],
): CallExcerpt[] {
  const blamed = failing && paired.includes(failing) ? listBlamedLines(failing, subject, calls) : []
  // A related call from outside the exchanges, such as the client's write, comes last.
  const leading = paired.filter((call, index) => index === 0 || exchange.includes(call))
  const seen = new Set<string>()
  const marked = new Set<string>()
  return [...new Set([...leading, ...exchange, ...paired])].flatMap((call) => {
    const excerpt = buildExcerpt(call, blamed, subject, calls)
    const isRepeated = (code: ExcerptFunction) =>
      exchange.includes(call) && listMarks(code).some((mark) => !marked.has(mark))
    const functions = excerpt?.functions.filter((code) => !seen.has(identify(code)) || isRepeated(code)) ?? []
    for (const code of functions) seen.add(identify(code))
    for (const mark of functions.flatMap(listMarks)) marked.add(mark)
    return excerpt && functions.length > 0 ? { ...excerpt, functions } : []
  })
}

export const listMarks = ({ file, lines }: ExcerptFunction) =>
  lines.flatMap(({ line, hasRun }) => (hasRun ? `${file}:${line}` : []))

/** Where the blamed event happened: the call's handler, and the lines that threw, sent the message or changed the value. */
function listBlamedLines(call: RecordedCall, subject: Subject, calls: CallIndex): IndexedLine[] {
  const actions = [
    ...call.sends.filter(({ eventId }) => eventId === subject.cause?.eventId),
    ...calls.editsOf(call).filter((edit) => editsSubject(edit, subject)),
  ]
  const lines = [call.lines[0], findThrowSite(calls)?.line, ...actions.map(({ line }) => line)]
  return calls.source.listInOrder(lines.filter((line) => line !== undefined))
}

const identify = ({ file, lines }: ExcerptFunction) => `${file}:${lines[0]?.line}+${lines.length}`

/** A call's code, opened at the first of these notes. */
export function buildNotedExcerpt(
  call: RecordedCall,
  notes: LineNote[],
  subject: Subject,
  calls: CallIndex,
): CallExcerpt | undefined {
  return buildExcerpt(call, calls.source.listInOrder(notes.map(({ line }) => line)), subject, calls, notes)
}

/** Returns undefined if the call ran none of the learner's lines. */
function buildExcerpt(
  call: RecordedCall,
  blamed: IndexedLine[],
  subject: Subject,
  calls: CallIndex,
  keyNotes: LineNote[] = [],
): CallExcerpt | undefined {
  const { source, recording } = calls
  const functions = source.listFunctions(call)
  const canFold = (code: IndexedLine[]) =>
    code.length > 1 && !blamed.some((line) => code.includes(line)) && source.isSupplied(code)
  // Startup is shown as statements, not as functions.
  const folded = call.activity === startupLabel ? [] : functions.filter(canFold)
  const timer = calls.firedTimer(call)
  const timerLine = timer?.line && source.get(timer.line)
  const thrown = findThrowSite(calls)
  const errorLine = thrown?.call === call ? thrown.line : undefined
  const pacingLine = subject.isLate ? timerLine : undefined
  const keyLine =
    (keyNotes[0] && source.get(keyNotes[0].line)) ??
    errorLine ??
    pacingLine ??
    findKeyLine(call, folded.flat(), subject, calls)
  if (keyLine === undefined) return undefined
  const marked = findMarkedLines(call, calls)
  // Any value may be the one that caused an error.
  const notes = thrown?.call === call ? annotateCall(call, calls, subject) : selectNotes(call, subject, calls)
  notes.unshift(...keyNotes)
  if (errorLine)
    notes.unshift({
      line: errorLine,
      text: recording.goroutines ? 'crashed here' : 'threw here',
      kind: 'effect',
    })
  // The recording has only the program's own values.
  if (errorLine?.code.includes('node.peers') && calls.run.nodes.length === 1)
    notes.push({ line: errorLine, text: 'node.peers = []', kind: 'value' })

  // In `node.every(200, round)`, the interval is part of the handler, although it's outside the function.
  if (timer && timerLine && !source.expand(call.lines).has(timerLine)) {
    if (!functions.flat().includes(timerLine)) functions.unshift([...source.expand([timerLine])])
    notes.push({ line: timerLine, text: describeTimer(timer, calls), kind: 'effect' })
  }
  const isFailing = keyNotes.length === 0 && source.listInOrder(call.lines)[0] === blamed[0]
  for (const trap of isFailing ? listGoTraps(call, calls) : []) {
    notes.push(trap)
    if (!functions.flat().includes(trap.line)) functions.push(trap.code)
  }
  functions.unshift(...source.listConstants(functions.flat()).map((line) => [line]))

  const nameFile = ({ file }: CodeLine) => formatSourcePath(file, recording)
  const findSkipped = (line: IndexedLine) => {
    const ranges = listSkippedRanges(line, call, recording.outlines).sort(
      (a, b) => a.from - b.from || b.to - a.to,
    )
    const [skipped, ...alsoSkipped] = ranges
      .filter(({ from }, index) => ranges.slice(0, index).every(({ to }) => to <= from))
      .map(({ from, to }) => ({ from, to: Math.min(to, line.text.length) }))
    return skipped && { skipped, ...(alsoSkipped.length > 0 && { alsoSkipped }) }
  }
  const describeLine = (line: IndexedLine) => ({
    line: line.line,
    text: line.text.length > maxLineLength ? `${line.text.slice(0, maxLineLength)}...` : line.text,
    hasRun: marked.has(line),
    ...findSkipped(line),
    notes: notes
      .filter((note) => source.get(note.line) === line)
      .slice(0, maxNotesPerLine)
      .map(({ text }) => text),
  })
  return {
    title: describeCall(call, calls) + describeRank(call, subject, calls),
    node: call.node,
    at: call.at,
    eventId: call.eventId,
    keyLine: { file: nameFile(keyLine), line: keyLine.line },
    ...(errorLine && { hasThrown: true }),
    functions: functions.map((lines) => ({
      file: nameFile(lines[0] ?? keyLine),
      lines: shortenFunction(lines, keyLine.line, maxFunctionLines).map(describeLine),
      ...(folded.includes(lines) && { isFolded: true }),
    })),
  }
}

/** Tells apart the calls with the same title and time, if the steps show several. */
function describeRank(call: RecordedCall, { steps }: Subject, calls: CallIndex): string {
  const cited = new Set(steps.map(({ eventId = -1 }) => calls.callOf(calls.run.trace.events[eventId])))
  const title = describeCall(call, calls)
  const twins = calls
    .callsOf(call.node)
    .filter((other) => other.at === call.at && cited.has(other) && describeCall(other, calls) === title)
  return twins.length > 1 && cited.has(call) ? ` (${twins.indexOf(call) + 1} of ${twins.length})` : ''
}

/** Plain values are left out, except where a timer that sent nothing computed a loop's empty collection. */
function selectNotes(call: RecordedCall, subject: Subject, calls: CallIndex) {
  const empty = calls.isIdleTimer(call) ? listEmptyLoops(call, calls).map(({ collection }) => collection) : []
  const origins = call.locals
    ?.filter(({ name }) => empty.includes(name))
    .map(({ line }) => calls.source.get(line))
  return annotateCall(call, calls, subject).filter(
    ({ kind, line }) => kind !== 'value' || origins?.includes(calls.source.get(line)),
  )
}

/** The last line to compare something, drop the failure's value or send the blamed message. Without one, the last edit. */
function findKeyLine(
  call: RecordedCall,
  folded: IndexedLine[],
  subject: Subject,
  calls: CallIndex,
): IndexedLine | undefined {
  const edits = calls.editsOf(call)
  const all = calls.source.listInOrder(call.lines)
  const executed = all.filter((line) => !folded.includes(line))
  const findLast = (actions: { line?: CodeLine | undefined }[]) => {
    const lines = calls.source.listInOrder(actions.flatMap(({ line }) => line ?? []))
    return executed.findLast((line) => lines.includes(line))
  }
  const decisive = [
    ...(call.locals ?? []).filter(({ isOperand }) => isOperand),
    ...edits.filter((edit) => removesSubject(edit, subject)),
    ...call.sends.filter(({ eventId }) => eventId === subject.cause?.eventId),
  ]
  return findLast(decisive) ?? findLast(edits) ?? executed.at(-1) ?? all[0]
}
