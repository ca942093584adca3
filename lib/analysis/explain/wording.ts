import { abbreviateLine, abbreviateValue } from '../../common/abbreviate.ts'
import { groupBy } from '../../common/collections.ts'
import { escapeText } from '../../common/escape.ts'
import {
  formatExactTime,
  formatJson,
  formatList,
  formatRecorded,
  formatTime,
  formatValue,
  pluralize,
} from '../../common/format.ts'
import type { CodeLine, LocalValue, RecordedCall } from '../../runtime/program/code-recording.ts'
import { type Body, isHeader, type Value } from '../../simulator/protocol/message.ts'
import { observerLabel, startupLabel } from '../../simulator/trace/event.ts'
import { containsValue } from '../../simulator/trace/trace-index.ts'
import type { CallIndex, CodeTimer } from './calls.ts'
import { findCrashLocals } from './crash-locals.ts'
import { listEmptyLoops } from './empty-loops.ts'
import { selectLocals } from './locals.ts'
import { listSkippedAssignments } from './skipped-assignments.ts'
import { findDiscardedReply, type Subject } from './subject.ts'
import { findPart, formatSnapshot, type RecordedEdit, type Snapshot } from './variable-edits.ts'

const maxLabelLength = 30
const maxValueLength = 44
const maxNoteLength = 70
const maxMembers = 3

const shorten = (text: string, max = maxValueLength) => abbreviateLine(text, max, '...')

const formatPath = (path: string[]) =>
  path.map((key) => abbreviateValue(formatRecorded(key), 24, '...')).join('.')

/** A message for an arrow: `sync [7, 8]`. If the payload is too long, it says only whether `value` is in it. */
export function formatMessage(body: Body, value?: Value, maxLength = maxLabelLength): string {
  const fields = Object.entries(body).filter(([name]) => !isHeader(name))
  const parts = fields.map(([name, field]) => (fields.length > 1 ? `${name}=` : '') + formatJson(field))
  const label = [body.type, ...parts].join(' ')
  if (label.length <= maxLength) return label
  return value !== undefined && containsValue(body, value)
    ? `${body.type} with ${formatValue(value)}`
    : shorten(label, maxLength)
}

/** What an edit did: "removed 7, 8 from outbox.n3". Members that are `isRelevant` are named first. */
function describeEdit(edit: RecordedEdit, isRelevant: (text: string) => boolean = () => false): string {
  const name = formatPath(edit.path)
  if (edit.kind === 'value') {
    if (edit.to === undefined) return `deleted ${name}`
    const change =
      edit.from === undefined ? `${name} = ${shorten(edit.to)}` : `${name} = ${edit.to} (was ${edit.from})`
    return change.length <= name.length + maxValueLength + 7 ? change : `${name} = ${shorten(edit.to)}`
  }
  const members =
    edit.members.length > maxMembers
      ? edit.members.toSorted((a, b) => Number(isRelevant(b)) - Number(isRelevant(a)))
      : edit.members
  const more = members.length > maxMembers ? ` and ${members.length - maxMembers} more` : ''
  const list =
    members
      .slice(0, maxMembers)
      .map((member) => shorten(member))
      .join(', ') + more
  return edit.kind === 'added' ? `added ${list} to ${name}` : `removed ${list} from ${name}`
}

/** What an edit left behind, for a lifeline: "outbox.n3 = []". Falls back to the edit if the value is long. */
export function describeResult(
  edit: RecordedEdit,
  variables: Snapshot,
  isRelevant: (text: string) => boolean,
): string {
  const part = findPart(variables, edit.path)
  const text = part && part.parts.size < maxValueLength ? formatSnapshot(part) : undefined
  return text !== undefined && text.length <= maxValueLength
    ? `${formatPath(edit.path)} = ${text}`
    : describeEdit(edit, isRelevant)
}

/** Why the code ran: "n2 handles sync [7] from n1". */
export function describeCall(call: RecordedCall, calls: CallIndex): string {
  const { node, activity, eventId = -1 } = call
  const { run } = calls
  const event = run.trace.events[eventId]
  if (activity === startupLabel)
    return `${node} ${event?.kind === 'start' && event.isRestart ? 'restarts' : 'starts'}`
  if (activity === observerLabel) return `The workbench reads ${node}'s state`
  if (event?.kind === 'deliver')
    return `${node} handles ${run.messageOf(event).event.body.type} from ${event.src}`
  const timer = calls.firedTimer(call)
  const requests = timer && timer.line === undefined ? listUnanswered(timer.setBy, call, calls) : []
  const [request] = requests
  if (request === undefined) return `${node}'s timer fires`
  return requests.length === 1
    ? `${node}'s ${request.body.type} to ${request.dest} times out`
    : `A request from ${node} times out`
}

/** The requests that `sender` sent, and whose replies hadn't arrived by the call `until`. */
export function listUnanswered(sender: RecordedCall, until: RecordedCall, { run }: CallIndex) {
  return sender.sends.flatMap(({ eventId }) => {
    const event = run.trace.events[eventId]
    if (event?.kind !== 'send' || event.body.msg_id === undefined || event.body.in_reply_to !== undefined)
      return []
    return run.index.sent[event.message]?.reply?.deliveries.some(({ at }) => at <= until.at) ? [] : event
  })
}

/** An `effect` changed or sent something, an `operand` decided a branch, and a `value` was only read or computed. */
export type LineNote = { line: CodeLine; text: string; kind: 'effect' | 'operand' | 'value' }

/** What each line of a call did, and then the values that it used. */
export function annotateCall(call: RecordedCall, calls: CallIndex, subject?: Subject): LineNote[] {
  const effects = listEffects(call, calls, subject)
  const peers = subject?.nodes.slice(0, 2).filter((node) => node !== call.node) ?? []
  const isPeer = (value: string) => peers.some((peer) => value === formatJson(peer))
  // Effects add up over a loop's passes, so a value from one pass would seem to contradict them.
  const passTests = subject && effects.length === 0 ? [subject.isMentionedIn, isPeer] : []
  const locals = findCrashLocals(call, calls) ?? selectLocals(call.locals ?? [], passTests)
  const values = listValues(call, locals, calls)
  return [
    // This comes first, because without color nothing else shows it.
    ...listSkippedAssignments(call, calls).map(
      ({ line, operator }): LineNote => ({
        line,
        text: `right side of ${operator} skipped`,
        kind: 'operand',
      }),
    ),
    ...effects.flatMap(({ line, text }): LineNote[] => (line ? [{ line, text, kind: 'effect' }] : [])),
    ...listEmptyLoops(call, calls).map(({ line, collection }): LineNote => {
      const isShort = collection.length <= maxLabelLength && !collection.includes('\n')
      return {
        line,
        text: isShort ? `${escapeText(collection)} is empty` : 'nothing to loop over',
        kind: 'operand',
      }
    }),
    ...values.filter(({ text }) => text.length <= maxNoteLength),
  ]
}

/** A call's edits, sends, caught errors and timers. */
function listEffects(call: RecordedCall, calls: CallIndex, subject: Subject | undefined) {
  const edits = calls.editsOf(call)
  const sends = call.sends.flatMap(({ eventId, line }) => {
    const event = calls.run.trace.events[eventId]
    return event?.kind === 'send' ? { line, event } : []
  })
  const discarded = subject && findDiscardedReply(call, subject, calls.run)
  return [
    ...(discarded
      ? [
          {
            line: discarded.line,
            text: `reply discarded: ${discarded.dest} used send, and only rpc gets a reply`,
          },
        ]
      : []),
    ...edits.map((edit) => ({ line: edit.line, text: describeEdit(edit, subject?.isMentionedIn) })),
    ...[...groupBy(sends, ({ line }) => line).entries()].map(([line, group]) => {
      const [{ event }] = group
      const receivers = [...new Set(group.map((other) => other.event.dest))]
      const isRepeated = receivers.length < group.length
      const what =
        group.length === 1 ? formatMessage(event.body) : isRepeated ? pluralize(group.length, 'message') : ''
      return { line, text: `sent ${what && `${what} `}to ${formatList(receivers)}` }
    }),
    ...call.caught.map(({ line, error }) => ({ line, text: `caught ${escapeText(error)}` })),
    ...(call.timers ? calls.timersOf(call.node) : []).flatMap((timer) => [
      ...(timer.setBy === call ? [{ line: timer.line, text: describeTimer(timer, calls) }] : []),
      ...(timer.line && timer.canceled?.call === call
        ? [{ line: timer.canceled.line, text: `canceled the timer from ${formatExactTime(timer.setBy.at)}` }]
        : []),
    ]),
  ]
}

function listValues(call: RecordedCall, locals: LocalValue[], calls: CallIndex): LineNote[] {
  const { edits, variables } = calls.stateOf(call)
  const isLong = ({ value = '' }: LocalValue) => value.length > maxLabelLength
  const operands = locals
    .filter(({ isOperand, value }) => isOperand && value !== undefined)
    // A long object would crowd out the comparison beside it.
    .sort((a, b) => Number(isLong(a)) - Number(isLong(b)))
  // A node's variables have notes of their own, but a local may shadow one.
  const mayShadow = ({ name, line }: LocalValue) =>
    calls.recording.outlines[line.file]?.reusedNames.includes(name) &&
    !edits.some(({ path }) => path[0] === name)
  const bindings = locals.filter(
    (local) => !local.isOperand && (!variables.parts.has(local.name) || mayShadow(local)),
  )
  const describe = ({ name, value, line, isOperand }: LocalValue): LineNote[] =>
    value === undefined
      ? []
      : [
          {
            line,
            text: `${escapeText(name)} = ${formatRecorded(value)}`,
            kind: isOperand ? 'operand' : 'value',
          },
        ]
  // A part of a variable that a condition tested says more than the whole.
  const isTested = (name: string, line: CodeLine) =>
    operands.some(
      (operand) => calls.source.get(operand.line) === line && operand.name.split(/[.?[]/)[0] === name,
    )
  const reads = listReads(call, calls)
    .filter(({ name, line }) => !isTested(name, line))
    .map(({ line, text }): LineNote => ({ line, text, kind: 'value' }))
  // A value is stated once, except that each condition has its own operands.
  const notes = operands.flatMap(describe)
  for (const note of [...bindings.flatMap(describe), ...reads])
    if (!notes.some(({ text }) => text === note.text)) notes.push(note)
  return notes
}

export function describeTimer({ delayMs, firings, canceled }: CodeTimer, { recording }: CallIndex): string {
  if (firings.length > 1) return `fires every ${formatTime(delayMs)}`
  if (recording.until !== undefined) return `timer of ${formatTime(delayMs)}`
  if (firings.length === 1) return `timer of ${formatTime(delayMs)}, fired once`
  return `timer of ${formatTime(delayMs)}, ${canceled ? 'canceled' : 'not fired yet'}`
}

/** The variables that a call left unchanged, beside the first line that names them. */
function listReads(call: RecordedCall, calls: CallIndex): { name: string; line: CodeLine; text: string }[] {
  const { edits, variables } = calls.stateOf(call)
  const lines = [...calls.source.expand(call.lines)]
  return [...variables.parts].flatMap(([name, value]) => {
    const pattern = new RegExp(String.raw`(?<![\w$]|[^.]\.)${RegExp.escape(name)}(?![\w$])`)
    const line = lines.find(({ words, code }) => words.includes(name) && pattern.test(code))
    // A reused name may mean a local variable on this line.
    if (!line || calls.recording.outlines[line.file]?.reusedNames.includes(name)) return []
    if (
      value.parts.size > maxValueLength ||
      edits.some(({ path }) => path[0] === name) ||
      call.activity === startupLabel
    )
      return []
    return { name, line, text: `${name} = ${formatSnapshot(value)}` }
  })
}
