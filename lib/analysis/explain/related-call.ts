import type { RecordedCall } from '../../runtime/program/code-recording.ts'
import { isClient, isHeader } from '../../simulator/protocol/message.ts'
import { startupLabel, type TraceEvent } from '../../simulator/trace/event.ts'
import type { SentMessage } from '../../simulator/trace/trace-index.ts'
import type { CallIndex } from './calls.ts'
import { listGoAssignments } from './go-assignments.ts'
import { editsOtherLink, findDiscardedReply, removesSubject, type Subject } from './subject.ts'
import { findThrowSite } from './throw-site.ts'

const linesToStoreAndReply = 2

/**
 * A call, and perhaps one that led to it, in the order to show them. `cited` are the calls in which the check's steps
 * happened. The pair is a guess, so no view states it as a cause.
 */
export function pairCall(
  call: RecordedCall,
  cited: RecordedCall[],
  subject: Subject,
  calls: CallIndex,
): RecordedCall[] {
  const { isSelfContained, eventId = -1 } = subject.cause ?? {}
  if (isSelfContained && calls.callOf(calls.run.trace.events[eventId]) === call) return [call]
  const related = findRelatedCall(call, cited, subject, calls)
  if (related === undefined) return [call]
  if (related.node !== call.node || related.at > call.at) return [call, related]
  // An error stays first, and so does the timer that paces a late value.
  const mustLead = subject.isLate || calls.mayHaveThrown(call)
  return !mustLead && yieldsToLearner(call, related, calls) ? [related, call] : [call, related]
}

/** The code of a failure that has an exchange in each direction: the calls that handled its messages, and then their senders. */
export function listExchangeCalls(
  failing: RecordedCall,
  { steps }: Subject,
  calls: CallIndex,
): RecordedCall[] {
  const { run } = calls
  const messages = steps.flatMap(({ showsCode, eventId }) => (showsCode && run.messageAt(eventId)) || [])
  const requests = messages.filter(
    (message) => !message.isReply && !messages.some((other) => other === run.triggerOf(message).message),
  )
  const toCalls = (events: (TraceEvent | undefined)[]) => events.flatMap((event) => calls.callOf(event) ?? [])
  const toHandlers = (handled: SentMessage[]) => toCalls(handled.map(({ deliveries }) => deliveries[0]))
  const responses = messages.filter((message) => !requests.includes(message))
  // Of two calls that ran the same lines, only the first is shown. So the node that called `failing` goes first.
  const sends = [calls.messageOf(failing), ...requests.map(({ event }) => event)]
  // If the failure is in handling an answer, then the request has done its job.
  const needsSenders = messages.length > 0 && !toHandlers(responses).includes(failing)
  return [...toHandlers([...responses, ...requests]), ...(needsSenders ? toCalls(sends) : [])]
}

/**
 * We see a Go node's state only through its read handler. If that state is wrong or unreadable right after a client's
 * request, with no peer involved, the bug may be in either.
 */
export function listSuspectReads(
  failing: RecordedCall,
  { cause, endsAt }: Subject,
  calls: CallIndex,
): RecordedCall[] {
  const blamed = calls.run.trace.events[cause?.eventId ?? -1]
  const isLocal =
    isClient(calls.messageOf(failing)?.src ?? '') &&
    ['learn', 'forget', 'repeat'].includes(blamed?.kind ?? '')
  if (!isLocal && blamed?.kind !== 'unreadable') return []
  const reads = calls.recording.goroutines?.lastReads ?? []
  return reads.filter(({ node, at }) => node === failing.node && at === failing.at && at === endsAt)
}

/** Whether only `related` has the learner's code. A function that both ran would lose the values of `call`. */
function yieldsToLearner(call: RecordedCall, related: RecordedCall, { source }: CallIndex): boolean {
  const functions = source.listFunctions(call)
  const sharesCode = source.listFunctions(related).some((code) => functions.includes(code))
  return !sharesCode && !source.hasLearnerCode(call) && source.hasLearnerCode(related)
}

/** The nearest call that led to `call`, and that runs other code: the learner's, if possible. */
function findRelatedCall(
  call: RecordedCall,
  cited: RecordedCall[],
  subject: Subject,
  calls: CallIndex,
): RecordedCall | undefined {
  const writers = calls.findInputs(call).map((input) => input.call)
  // A cited call may matter because of a write that it didn't make.
  const earlier = cited.filter(({ node, at }) => node === call.node && at <= call.at)
  const removal = findRemoval(call.node, subject, calls)
  const handlesExchange = subject.steps.some(
    ({ showsCode, eventId }) => showsCode && eventId === call.eventId,
  )
  const candidates = [
    findDiscardedReply(call, subject, calls.run) && calls.senderOf(call),
    // If an answer made the node drop the value, the call that wrote that answer shows what it meant.
    removal === call && handlesExchange ? calls.senderOf(call) : removal,
    calls.firedTimer(call)?.setBy,
    // A timer that did nothing is explained by the change that its condition read.
    ...(calls.isIdleTimer(call) ? writers : []),
    // Of two calls at the same time, the one that a step cites comes first.
    ...[...earlier.toReversed(), ...writers].sort((a, b) => b.at - a.at),
    calls.senderOf(call),
    ...cited.toReversed(),
  ].filter((other) => other !== undefined)
  const isUseful = (other: RecordedCall) => !calls.isSetup(other) && addsCode(other, call, calls)
  return (
    candidates.find((other) => isUseful(other) && calls.source.hasLearnerCode(other)) ??
    candidates.find(isUseful) ??
    findSetup(call, writers, calls)
  )
}

/** Whether `call` ran a line outside the functions of `shown`. */
export function addsCode(call: RecordedCall, shown: RecordedCall, { source }: CallIndex): boolean {
  const lines = new Set(source.listFunctions(shown).flat())
  return source.listInOrder(call.lines).some((line) => !lines.has(line))
}

/** The setup is worth showing only if it computed what the call read, and nothing has changed that since. */
function findSetup(call: RecordedCall, writers: RecordedCall[], calls: CallIndex): RecordedCall | undefined {
  if (!writers.every((writer) => calls.isSetup(writer))) return undefined
  if (writers.length > 0) return writers.find(({ lines }) => lines.length > linesToStoreAndReply)
  const startup = calls
    .callsOf(call.node)
    .findLast(({ activity, at }) => activity === startupLabel && at <= call.at)
  const thrown = findThrowSite(calls)
  // A Go node gets its ID and its peers in `init`, which is part of its startup.
  const reportsState =
    calls.recording.goroutines !== undefined ||
    isRead(call, calls) ||
    (thrown?.call === call && thrown.isAtRegistration)
  return startup && reportsState && readsStateOf(call, startup, calls) ? startup : undefined
}

/** The last call that took the failure's value out of one of a node's variables. */
export function findRemoval(node: string, subject: Subject, calls: CallIndex): RecordedCall | undefined {
  // A counter's total changes with every add, so leaving a total behind loses nothing.
  if (calls.run.plan.replicas?.kind === 'counter') return undefined
  const removesValue = (call: RecordedCall) =>
    calls
      .editsOf(call)
      .some((edit) => removesSubject(edit, subject) && !editsOtherLink(edit, subject, calls.run))
  return calls.callsOf(node).findLast((call) => call.at <= subject.endsAt && removesValue(call))
}

/** A client's request for data, of a type that never changes any node's variables. A rejected write isn't one. */
function isRead(call: RecordedCall, calls: CallIndex): boolean {
  const reply = calls.run.trace.events[call.sends[0]?.eventId ?? -1]
  if (reply?.kind !== 'send' || !isClient(reply.dest) || Object.keys(reply.body).every(isHeader)) return false
  const alike = calls.recording.calls.filter(({ activity }) => activity === call.activity)
  return alike.every(({ changes }) => changes.length === 0)
}

function readsStateOf(call: RecordedCall, startup: RecordedCall, calls: CallIndex): boolean {
  const { variables } = calls.stateOf(startup)
  const assigned = calls.recording.goroutines
    ? listGoAssignments(startup, calls.source).flatMap(({ path }) => path)
    : []
  return [...calls.source.listNames(call.lines)].some(
    (name) => variables.parts.has(name) || assigned.includes(name),
  )
}
