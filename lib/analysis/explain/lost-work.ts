// A Go node may fail to act although none of its goroutines is stuck: its background loop has returned, or a method stored
// something in a copy. No step of a check cites either call, so this adds it.

import type { ExcerptFunction, ExplainedEvent } from '../../report/explanation.ts'
import type { RecordedCall } from '../../runtime/program/code-recording.ts'
import { timerLabel } from '../../simulator/trace/event.ts'
import type { CallIndex } from './calls.ts'
import { buildExcerpts, buildNotedExcerpt } from './excerpt.ts'
import { listStructs } from './go-traps.ts'
import { dropRepeats, locate, type StuckGoroutines } from './goroutines.ts'
import type { IndexedLine } from './source-index.ts'
import type { Subject } from './subject.ts'
import { describeCall } from './wording.ts'

/** `setup` is the call that started a loop. `text` is a sentence that the line's location completes. */
type LostWork = { call: RecordedCall; setup?: RecordedCall; line: IndexedLine; text: string; note: string }

export function findLostWork(subject: Subject, calls: CallIndex): StuckGoroutines | undefined {
  const { recording } = calls
  const isOmission = [subject.cause, ...subject.steps].some((step) => step?.kind === 'missing')
  if (recording.goroutines === undefined || !isOmission) return undefined
  const [found] = subject.nodes
    .slice(0, 2)
    .flatMap((node) => findEndedLoop(node, calls) ?? findLostAssignment(node, calls) ?? [])
    .filter(({ call }) => call.at <= subject.endsAt)
  if (found === undefined) return undefined
  const { call, setup, line, note } = found
  const { at, node, eventId } = call
  const text = `${found.text} at ${locate(line, calls)}.`
  const event: ExplainedEvent = { at, node, eventId, kind: 'note', text, changes: [], priority: 0 }
  const noted = buildNotedExcerpt(call, [{ line, text: note, kind: 'effect' }], subject, calls)
  // A pane opens at its top, where a node's startup has `main`.
  const isElsewhere = ({ lines }: ExcerptFunction) => Number(!lines.some(({ notes }) => notes.includes(note)))
  noted?.functions.sort((a, b) => isElsewhere(a) - isElsewhere(b))
  const excerpts = dropRepeats([
    ...(noted ? [noted] : []),
    ...buildExcerpts(setup ? [setup] : [], undefined, subject, calls),
  ])
  return { events: [event], blamed: event, cause: undefined, excerpts }
}

/** An assignment to a field of a value receiver, if other code uses that field, and nothing in the method can see it. */
function findLostAssignment(node: string, calls: CallIndex): LostWork | undefined {
  const { source } = calls
  const structs = listStructs(source)
  const lost = source.lines.filter((line) => {
    const [, receiver, field] = /^(\w+)\.(\w+)(?: [-+|]?= |\+\+$|--$)/.exec(line.code) ?? []
    if (receiver === undefined) return false
    const code = source.findFunction(line)
    const [, name, type] = /^func \((\w+) (\w+)/.exec(code[0]?.code ?? '') ?? []
    // A field of an embedded pointer is shared.
    const fields = structs.find((struct) => struct.name === type)?.code.slice(1) ?? []
    if (name !== receiver || !fields.some(({ words }) => words[0] === field)) return false
    if (!source.lines.some((other) => !code.includes(other) && other.code.includes(`.${field}`))) return false
    // The method may use the field as a local variable, or return its copy, or pass it on.
    const read = new RegExp(String.raw`\b${receiver}\.${field}\b`)
    const passOn = new RegExp(String.raw`\b${receiver}\b(?!\.)|\b${receiver}\.\w+\(`)
    return !code
      .slice(1)
      .some((other) => other !== line && (read.test(other.code) || passOn.test(other.code)))
  })
  for (const call of lost.length > 0 ? calls.callsOf(node) : []) {
    const line = source.listInOrder(call.lines).find((executed) => lost.includes(executed))
    const text = `${describeCall(call, calls)}, and assigns to a copy of its receiver`
    if (line) return { call, line, text, note: 'changes a copy: the receiver is not a pointer' }
  }
  return undefined
}

/** A loop that waits on channels, which a node started during its setup, and which a context has ended. */
function findEndedLoop(node: string, calls: CallIndex): LostWork | undefined {
  const { source, recording } = calls
  const own = calls.callsOf(node)
  const frames = source.listInOrder(
    recording.goroutines?.waiting.flatMap((goroutine) => (goroutine.node === node ? goroutine.frames : [])) ??
      [],
  )
  const setups = own.filter((call) => calls.isSetup(call))
  for (const setup of setups)
    for (const start of source.listInOrder(setup.lines)) {
      const body = listWaitingLoop(start, calls)
      if (body.length === 0 || frames.some((frame) => frame === start || body.includes(frame))) continue
      const isExit = (line: IndexedLine) =>
        body.includes(line) &&
        /^return\b/.test(line.code) &&
        /\.(Done|Err)\(\)/.test(body[body.indexOf(line) - 1]?.code ?? '')
      const call = own.findLast(({ lines }) => source.listInOrder(lines).some(isExit))
      const line = call && source.listInOrder(call.lines).findLast(isExit)
      // If timers keep firing, another loop may have replaced this one.
      if (call && line && !own.some(({ at, activity }) => activity === timerLabel && at > call.at))
        return {
          setup,
          call,
          line,
          text: `A goroutine of ${node} returned from its loop`,
          note: 'the loop ended here',
        }
    }
  return undefined
}

/** The body of a `for` over a ticker, or around a `select`, without its function literals. Empty for any other line. */
function listWaitingLoop(start: IndexedLine, { source, recording }: CallIndex): IndexedLine[] {
  if (!/^for\b/.test(start.code)) return []
  const later = source.lines.filter(({ file, line }) => file === start.file && line > start.line)
  const depth = start.text.search(/\S/)
  const end = later.findIndex(({ text, code }) => code.startsWith('}') && text.search(/\S/) <= depth)
  const literals = recording.outlines[start.file]?.functions.filter(({ first }) => first > start.line) ?? []
  const body = later
    .slice(0, end)
    .filter(({ line }) => !literals.some(({ first, last }) => first < line && line <= last))
  const waits =
    /\brange (time\.Tick\(|[\w.]+\.C\b)/.test(start.code) || body.some(({ code }) => code === 'select {')
  return waits ? body : []
}
