// A Go node that fails to reply or to send may have a goroutine that can't continue. This says where the goroutines were
// waiting when the check failed. Go doesn't record who holds a mutex, so no text claims to know that.

import { sortBy } from 'es-toolkit/array'
import { groupBy } from '../../common/collections.ts'
import { escapeText } from '../../common/escape.ts'
import { formatSourcePath } from '../../common/file-name.ts'
import type { CallExcerpt, ExplainedEvent } from '../../report/explanation.ts'
import type { CheckResult } from '../../report/report.ts'
import type {
  CodeLine,
  HandledMessage,
  RecordedCall,
  WaitingGoroutine,
} from '../../runtime/program/code-recording.ts'
import { formatLocation } from '../../runtime/program/source-location.ts'
import { harnessClientId, isClient } from '../../simulator/protocol/message.ts'
import { failedInit } from '../../simulator/protocol/parse-line.ts'
import { startupLabel } from '../../simulator/trace/event.ts'
import type { CallIndex } from './calls.ts'
import { buildExcerpts, buildNotedExcerpt, listMarks } from './excerpt.ts'
import type { Subject } from './subject.ts'
import { describeCall, type LineNote } from './wording.ts'

export type StuckGoroutines = {
  /** In time order. */
  events: ExplainedEvent[]
  /** One of those, if its goroutine accounts for the failure. Its code comes first. */
  blamed: ExplainedEvent | undefined
  /** Set if that goroutine is waiting for a mutex, or is the handler that didn't reply. */
  cause:
    | { kind: 'mutex' | 'nil-channel' | 'handler'; title: string; fix: string; observed: string }
    | undefined
  excerpts: CallExcerpt[]
}

/** Goroutines that wait for the same thing at the same line. */
type Group = [WaitingGoroutine, ...WaitingGoroutine[]]

/** From the most likely to be a bug. An idle worker waits in the last three ways. */
const waits: Record<WaitingGoroutine['waitsFor'], string> = {
  mutex: 'waiting for a mutex',
  'nil-channel': 'waiting forever on a nil channel',
  reply: 'waiting for a reply',
  send: 'waiting to send on a channel',
  'wait-group': 'waiting for a WaitGroup',
  condition: 'waiting for a Cond',
  receive: 'waiting to receive from a channel',
  select: 'waiting in a select',
  sleep: 'sleeping',
}
const mayBeIdle = ({ waitsFor, handles }: WaitingGoroutine) =>
  handles === undefined && ['condition', 'receive', 'select', 'sleep'].includes(waitsFor)

const maxGroups = 3
/** A function that has run this recently is making progress. */
const stalledAfterMs = 1000

/** Returns undefined unless a Go node failed by doing nothing, and has a goroutine that may say why. */
export function findStuckGoroutines(
  check: CheckResult,
  subject: Subject,
  calls: CallIndex,
): StuckGoroutines | undefined {
  const { goroutines, until } = calls.recording
  if (goroutines === undefined || (until ?? Infinity) <= subject.endsAt) return undefined
  // A run that has nothing left to do ends before its deadline.
  const at = until === undefined ? Math.max(goroutines.at, subject.endsAt) : subject.endsAt
  const isUnanswered = matchUnanswered(check, subject, calls)
  const omission = [subject.cause, ...subject.steps].find((step) => step?.kind === 'missing')
  if (isUnanswered === undefined && omission === undefined) return undefined
  const node = omission?.node ?? subject.nodes[0]
  const groups = sortBy(
    [...groupBy(goroutines.waiting, identify).values()],
    [
      ([first]) => Number(isBackground(first, calls)),
      ([first]) => Object.keys(waits).indexOf(first.waitsFor),
    ],
  )
  const own = groups.filter(([first]) => first.node === node)
  const since = Math.max(
    at - stalledAfterMs,
    subject.steps.findLast((step) => step.at < at && step.node === node)?.at ?? 0,
  )
  const stalled = own.filter(([first]) => first.waitsFor === 'mutex' || !hasRunSince(since, first, calls))
  const handler = own.find((group) => group.some(({ handles }) => handles && isUnanswered?.(handles)))
  // A generator waits to send, and a supervisor waits for its workers, so those waits prove nothing by themselves.
  const isStuck = (group: Group) => {
    const [first] = group
    if (first.waitsFor !== 'mutex' && isBackground(first, calls) && !first.mayHoldRequest) return false
    if (isUnanswered && first.mayHoldRequest) return !mayBeIdle(first)
    if (isUnanswered) return first.handles === undefined && ['mutex', 'nil-channel'].includes(first.waitsFor)
    return stalled.includes(group) && ['mutex', 'nil-channel', 'reply'].includes(first.waitsFor)
  }
  const lead = handler ?? own.find(isStuck)
  const isLock = lead?.[0].waitsFor === 'mutex'
  // A node that waits for a peer may be waiting for that peer's mutex.
  const peers = own.some(([{ waitsFor }]) => waitsFor === 'reply')
    ? groups.filter(([first]) => first.node !== node && first.waitsFor === 'mutex').slice(0, 1)
    : []
  const lockedBy = lead?.[0].lockedBy
  const isWorthShowing = (group: Group) =>
    isLock && group[0].waitsFor === 'mutex'
      ? lockedBy === undefined || group.some((goroutine) => isPastLine(goroutine, lockedBy.line, calls))
      : group[0].waitsFor !== 'sleep' || group[0].handles !== undefined
  const others = (lead && isUnanswered ? own : stalled).filter(isWorthShowing)
  const busy = others.filter(([first]) => !mayBeIdle(first) && !isBackground(first, calls))
  const isNil = lead?.[0].waitsFor === 'nil-channel'
  const suspects = lockedBy?.isLeftLocked || isNil || (isLock && busy.length > 0) ? busy : others
  const silent = groups.filter(([first]) => !isUnanswered && isSilentPeer(first, node, subject, calls))
  const shown = [...new Set([...(lead ? [lead] : silent), ...suspects, ...(isLock ? [] : peers)])].slice(
    0,
    lead ? maxGroups : 1,
  )
  if (shown.length === 0) return undefined
  const cause =
    lead &&
    selectCause(lead[0], lead === handler || (isUnanswered !== undefined && lead[0].mayHoldRequest), calls)
  return describeStuck({ shown, lead, cause, at }, subject, calls)
}

function selectCause({ waitsFor, frames }: WaitingGoroutine, holdsRequest: boolean, { source }: CallIndex) {
  if (waitsFor === 'mutex') return mutexCause
  if (!holdsRequest) return undefined
  // A context that can't be canceled has a nil channel too, but there is nothing to make.
  const isContext = source.listInOrder(frames)[0]?.code.includes('.Done()')
  return waitsFor === 'nil-channel' && !isContext ? nilChannelCause : handlerCause
}

/** `shown` starts with `lead`, the goroutines that account for the failure, if there are any. */
type Selection = {
  shown: Group[]
  lead: Group | undefined
  cause: ReturnType<typeof selectCause>
  at: number
}

function describeStuck(
  { shown, lead, cause, at }: Selection,
  subject: Subject,
  calls: CallIndex,
): StuckGoroutines {
  const lockedBy = lead?.[0].lockedBy
  const isLock = cause?.kind === 'mutex'
  const described = shown.map((group) => describeGroup(group, at, subject, calls))
  const [first, ...rest] = described
  // A goroutine that began to wait in the call that locked the mutex is shown in that call.
  const inLockingCall = described.filter(({ note }) =>
    lockedBy?.call.lines.some(({ file, line }) => file === note.line.file && line === note.line.line),
  )
  const lock =
    lockedBy &&
    describeLock(
      lockedBy,
      inLockingCall.map(({ note }) => note),
      subject,
      calls,
    )
  const apart = rest.filter((part) => !inLockingCall.includes(part))
  // The goroutine that waits for a mutex is seldom the one with the bug.
  const holders = lockedBy?.isLeftLocked ? [lock, ...apart] : [...apart.filter(({ isIdle }) => !isIdle), lock]
  const excerpts = dropRepeats(
    [...(isLock ? holders : []), ...described.filter((part) => !inLockingCall.includes(part))].flatMap(
      (part) => part?.excerpt ?? [],
    ),
  )
  if (cause?.kind === 'nil-channel' && lead) excerpts.push(...showStartup(lead[0].node, subject, calls))
  const events = [lock, ...rest, first].flatMap((part) => part?.event ?? [])
  const blamed = lead && first?.event
  if (blamed) blamed.kind = 'missing'
  return { events, blamed, excerpts, cause: cause && { ...cause, observed: blamed?.text ?? '' } }
}

const mutexCause = {
  kind: 'mutex',
  title: 'Blocked on a mutex',
  fix: 'Unlock it on every path, never lock it twice, and release it before you wait for a reply or a channel.',
} as const

const nilChannelCause = {
  kind: 'nil-channel',
  title: 'Nil channel',
  fix: "Create it with make, and don't set it to nil. A field that a struct literal leaves out is nil.",
} as const

const handlerCause = {
  kind: 'handler',
  title: 'Blocked handler',
  fix: 'Make sure that something ends that wait, or reply first and wait in another goroutine.',
} as const

const identify = ({ node, waitsFor, handles, frames }: WaitingGoroutine) =>
  JSON.stringify([node, waitsFor, handles?.type, frames[0]])

/** If the failure is a request, a read of ours or an `init` that got no reply, returns a test for that message. */
function matchUnanswered(
  { reason }: CheckResult,
  { steps }: Subject,
  { run }: CallIndex,
): ((message: HandledMessage) => boolean) | undefined {
  const { end, events } = run.trace
  const matchOurs =
    (ours: string | undefined) =>
    ({ src, type }: HandledMessage) =>
      src === harnessClientId && type === ours
  if (end.kind === 'threw' && end.while === failedInit) return matchOurs('init')
  const cited = steps.flatMap(({ eventId = -1, isContext }) => (!isContext && events[eventId]) || [])
  if (cited.some((event) => event.kind === 'unreadable' && event.reason === 'no-reply'))
    return matchOurs(run.plan.observe?.request.type)
  const request = cited.find(
    (event) => event.kind === 'send' && isClient(event.src) && !run.messageAt(event.id)?.reply,
  )
  if (reason !== 'no-reply' || request?.kind !== 'send') return undefined
  return ({ src, msgId }) => src === request.src && msgId === request.body.msg_id
}

/** Whether a goroutine is a worker that ranges over its channel, or has done nothing since the node was set up. */
function isBackground(goroutine: WaitingGoroutine, calls: CallIndex): boolean {
  if (goroutine.handles) return false
  const [line] = calls.source.listInOrder(goroutine.frames)
  const setup = calls.callsOf(goroutine.node).findLast((call) => calls.isSetup(call))
  return /^for .*\brange\b/.test(line?.code ?? '') || !hasRunSince(setup ?? -1, goroutine, calls)
}

/** A node that lacks a value may have a peer whose gossip loop is still waiting for a reply. */
function isSilentPeer(
  goroutine: WaitingGoroutine,
  lacking: string | undefined,
  subject: Subject,
  calls: CallIndex,
): boolean {
  const { node, waitsFor, handles } = goroutine
  if (node === lacking || !subject.nodes.includes(node) || waitsFor !== 'reply' || handles) return false
  return !hasRunSince(subject.endsAt - stalledAfterMs, goroutine, calls)
}

/** Whether a goroutine is further on in the function that has this line. After a `Lock`, it may be locking the mutex again. */
function isPastLine({ frames }: WaitingGoroutine, start: CodeLine, { source }: CallIndex): boolean {
  const [code = []] = source.listFunctions({ activity: '', lines: [start] })
  return source.listInOrder(frames).some((frame) => frame.line > start.line && code.includes(frame))
}

/** Whether the function in which a goroutine waits has run after a time or a call. */
function hasRunSince(
  since: number | RecordedCall,
  { node, frames }: WaitingGoroutine,
  calls: CallIndex,
): boolean {
  const [code = []] = calls.source.listFunctions({ activity: '', lines: frames.slice(0, 1) })
  const own = calls.callsOf(node)
  const later =
    typeof since === 'number' ? own.filter(({ at }) => at > since) : own.slice(own.indexOf(since) + 1)
  return later.some((call) => calls.source.listInOrder(call.lines).some((line) => code.includes(line)))
}

export function locate({ file, line }: CodeLine, { recording }: CallIndex): string {
  return formatLocation({ file: formatSourcePath(file, recording), line })
}

function describeGroup(group: Group, at: number, subject: Subject, calls: CallIndex) {
  const [first] = group
  const { node, waitsFor, handles, frames } = first
  const line = frames[0] as CodeLine
  const name = handles === undefined ? 'goroutine' : `${escapeText(handles.type)} handler`
  const one = handles === undefined ? `A goroutine of ${node}` : `${node}'s ${name}`
  // Each of our reads starts a handler too, so a count of handlers wouldn't match the diagram.
  const title = `${group.length === 1 || handles ? `${one} is` : `${group.length} of ${node}'s ${name}s are`} ${waits[waitsFor]}`
  // Each frame is at a statement that has started, and not ended.
  const lines = frames.toReversed().map((frame) => ({ ...frame, count: 1 }))
  const call = { node, at, activity: '', lines, sends: [], changes: [], caught: [] }
  const note: LineNote = { line, text: waits[waitsFor], kind: 'effect' }
  const excerpt = buildNotedExcerpt(call, [note], subject, calls)
  const text = `${title} at ${locate(line, calls)}.`
  const event: ExplainedEvent = {
    at,
    node,
    kind: 'note',
    text,
    changes: [],
    priority: mayBeIdle(first) ? 2 : 0,
  }
  return { event, excerpt: excerpt && { ...excerpt, title }, note, isIdle: mayBeIdle(first) }
}

function describeLock(
  { call, line }: NonNullable<WaitingGoroutine['lockedBy']>,
  waitNotes: LineNote[],
  subject: Subject,
  calls: CallIndex,
) {
  const { node, at, eventId } = call
  const excerpt = buildNotedExcerpt(
    call,
    [{ line, text: 'locked here', kind: 'effect' }, ...waitNotes],
    subject,
    calls,
  )
  const text = `${describeCall(call, calls)}, and locks a mutex at ${locate(line, calls)}.`
  const event: ExplainedEvent = { at, node, eventId, kind: 'note', text, changes: [], priority: 0 }
  return { event, excerpt }
}

/** A channel is usually made at startup. */
function showStartup(node: string, subject: Subject, calls: CallIndex): CallExcerpt[] {
  const startup = calls.callsOf(node).findLast(({ activity }) => activity === startupLabel)
  return startup ? buildExcerpts([startup], undefined, subject, calls) : []
}

/** Leaves out a function that an earlier excerpt has with all of the same marks and notes. */
export function dropRepeats(excerpts: CallExcerpt[]): CallExcerpt[] {
  const seen = new Set<string>()
  return excerpts.flatMap((excerpt) => {
    const functions = excerpt.functions.filter((code) => {
      const notes = code.lines.flatMap(({ line, notes }) =>
        notes.map((note) => `${code.file}:${line} ${note}`),
      )
      const facts = [`${code.file}+${code.lines[0]?.line}`, ...listMarks(code), ...notes]
      const isNew = facts.some((fact) => !seen.has(fact))
      for (const fact of facts) seen.add(fact)
      return isNew
    })
    return functions.length > 0 ? { ...excerpt, functions } : []
  })
}
