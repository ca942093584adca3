// The rules for which call an explanation opens on. None is specific to a task, and none is shown as a claim.

import { isDeepStrictEqual } from 'node:util'
import { maxBy } from '../../common/collections.ts'
import type { CodeLine, CodeStep } from '../../runtime/program/code-recording.ts'
import { isClient, isHeader } from '../../simulator/protocol/message.ts'
import { startupLabel, timerLabel } from '../../simulator/trace/event.ts'
import { observesReplicas } from '../../simulator/trace/plan.ts'
import type { CallIndex } from './calls.ts'
import { isStop, wasStopped } from './key-line.ts'
import type { IndexedLine } from './source-index.ts'
import { editsOtherLink, editsPeer, removesSubject, type Subject } from './subject.ts'

/** `failing` is the call behind the step that the check blames. `cited` are the calls in which its steps happened. */
type Evidence = { subject: Subject; calls: CallIndex; failing: CodeStep; cited: CodeStep[] }

/** `line` is the reason to look at the call, if a rule knows it. */
export type Suspect = { call: CodeStep; line?: CodeLine | undefined }

/** The call to open on, and another call that completes its story. */
export type Suspects = [first: Suspect, second?: Suspect | undefined]

/** The first rule that applies decides. */
export function findSuspects(evidence: Evidence): Suspects {
  return (
    findDecisiveDelivery(evidence) ??
    findExpiry(evidence) ??
    findBlamedHandler(evidence) ??
    findIgnoredUpdate(evidence) ??
    findWriteBeforeRead(evidence) ??
    findSilentSender(evidence) ??
    addOrigin(evidence.failing, evidence)
  )
}

/** The run would pass if a message had been lost, so its handler did the damage. */
function findDecisiveDelivery(evidence: Evidence): Suspects | undefined {
  const { subject, calls } = evidence
  const event =
    calls.run.trace.events[subject.steps.find(({ passesIf }) => passesIf === 'lost')?.eventId ?? -1]
  const call = event && 'message' in event && calls.callOf(calls.run.index.sent[event.message]?.deliveries[0])
  if (!call || call.lines.length === 0) return undefined
  const [, origin] = addOrigin(call, evidence)
  return [{ call, line: calls.editsOf(call).at(-1)?.line }, origin]
}

/** A timer on the wrong node discarded the value without sending it. */
function findExpiry(evidence: Evidence): Suspects | undefined {
  const { failing, subject, calls } = evidence
  const removal = findRemoval(failing.node, subject, calls)
  if (removal?.call.activity !== timerLabel || removal.call.sends.length > 0) return undefined
  return removal.call === failing ? addOrigin(failing, evidence) : [removal, { call: failing }]
}

/** The check blames a delivery. If that stored the value, and the check doesn't object to that, its sender was late. */
function findBlamedHandler(evidence: Evidence): Suspects | undefined {
  const { subject, calls, failing } = evidence
  const { cause } = subject
  const comparesWrite = cause?.comparison && calls.messageOf(failing) && !isRead(failing, calls)
  if (cause?.kind !== 'deliver' && !comparesWrite) return undefined
  const blamesState =
    cause?.comparison || subject.steps.some(({ kind, node }) => kind === 'learn' && node === failing.node)
  const sender = !blamesState && storesSubject(failing, evidence) && calls.senderOf(failing)
  return addOrigin(sender || failing, evidence)
}

/** Another node's write reached the wrong node, which didn't store it. */
function findIgnoredUpdate(evidence: Evidence): Suspects | undefined {
  const { subject, calls, failing, cited } = evidence
  const write = findRemoteWrite(evidence)
  if (write === undefined) return undefined
  const updates = calls.callsOf(failing.node).filter((call) => {
    const message = calls.messageOf(call)
    if (!message || isClient(message.src) || call.at > subject.endsAt) return false
    const isCited = subject.steps.some(({ eventId }) => eventId === message.id)
    return message.id > Number(write.eventId) && (isCited || subject.isCarriedBy(message.body))
  })
  const call = updates.find((update) => cited.includes(update)) ?? updates[0]
  if (call === undefined || updates.some((update) => storesSubject(update, evidence))) return undefined
  // A handler that changed nothing may have been right to reject what the write produced.
  return [{ call }, calls.editsOf(call).length === 0 ? { call: write } : undefined]
}

/** A read only noticed. The state went wrong in the last call that changed what it read, or that the check expected to. */
function findWriteBeforeRead({ calls, failing: blamed, cited, subject }: Evidence): Suspects | undefined {
  if (subject.cause?.kind === 'missing' || !isRead(blamed, calls)) return undefined
  // Of two nodes that disagree, either may be wrong. The one that changed last had more to get wrong.
  const rivals =
    subject.value === undefined
      ? cited.filter(({ activity, node }) => activity === blamed.activity && node !== blamed.node)
      : []
  const isPair = new Set(rivals).size === 1
  const failing =
    maxBy(isPair ? [blamed, ...rivals] : [], (read) => calls.findInputs(read)[0]?.call.at ?? 0) ?? blamed
  const [input] = calls.findInputs(failing)
  const own = calls.callsOf(failing.node)
  const call = own
    .slice(0, own.indexOf(failing))
    .findLast((other) => other === input?.call || (cited.includes(other) && !isRead(other, calls)))
  if (call === undefined) return undefined
  const write = { call, line: call === input?.call && !wasStopped(call, calls) ? input.edit.line : undefined }
  // A read that calculates its answer may be wrong by itself, unless the write did nothing or counted old news.
  const calculation = [...calls.source.expand(failing.lines)].findLast(({ code }) =>
    /\s[*/<>]=?\s/.test(code),
  )
  const { plan } = calls.run
  const listsState =
    observesReplicas(plan) && calls.messageOf(failing)?.body.type === plan.observe?.request.type
  if (calculation && !listsState && call === input?.call && !isRepeat(call, calls))
    return [{ call: failing, line: calculation }, write]
  const line = calls.source
    .listInOrder(failing.lines)
    .find(({ words }) => words.includes(input?.edit.path[0] ?? ''))
  return [write, { call: failing, line }]
}

/** A node had the value and didn't pass it on: it dropped it, left it out of an exchange, or gave up on the peer. */
function findSilentSender(evidence: Evidence): Suspects | undefined {
  const { subject, calls, failing } = evidence
  const remote = findRemoteWrite(evidence)
  const hasArrived =
    remote && remote.at < failing.at && calls.senderOf(failing) && storesSubject(failing, evidence)
  const write = hasArrived ? undefined : remote
  if (write === undefined && subject.cause?.kind !== 'missing') return undefined
  const { node } = write ?? failing
  const rounds = calls
    .callsOf(node)
    .filter((call) => call.at <= subject.endsAt && calls.firedTimer(call)?.line)
  const round = write ? (rounds.findLast(({ at }) => at > write.at) ?? write) : failing
  const removal = findRemoval(node, subject, calls)
  if (removal && removal.call !== write) return [removal, { call: round }]
  const exchange = findFailedExchange(evidence)
  if (exchange) return exchange
  if (round.activity !== timerLabel) return addOrigin(round, evidence)
  const belief = calls
    .findInputs(round)
    .find(({ call, edit }) => call !== write && editsPeer(edit, node, subject))
  const arrival = write ?? findArrival(round, evidence)
  const [first, origin] = addOrigin(round, evidence)
  // Removing a peer is often routine, so a condition that stopped the round says more.
  if (belief === undefined || (belief.edit.kind === 'removed' && wasStopped(round, calls)))
    return [first, origin ?? (arrival && { call: arrival })]
  // What the peer said about the value may be wrong itself.
  const source = arrival && arrival.at < belief.call.at ? calls.senderOf(belief.call) : undefined
  return [{ call: belief.call, line: belief.edit.line }, { call: source ?? round }]
}

/** The last of the picture's messages whose handler withheld the value, and the call that last changed what it was asked. */
function findFailedExchange(evidence: Evidence): Suspects | undefined {
  const { calls, cited } = evidence
  const call = cited
    .flatMap((receiver) => [calls.senderOf(receiver) ?? [], receiver].flat())
    .findLast((handler) => withholdsSubject(handler, evidence))
  const request = call && calls.senderOf(call)
  if (!call || !request) return undefined
  const inputs = calls.findInputs(request).filter((input) => input.call.activity !== request.activity)
  const input = inputs.find((other) => cited.includes(other.call)) ?? inputs[0]
  return [{ call }, input ? { call: input.call, line: input.edit.line } : { call: request }]
}

/** Whether a node that had the value handled a peer's message by reading its store, and then answered or stopped. */
function withholdsSubject(handler: CodeStep, evidence: Evidence): boolean {
  const { calls, subject } = evidence
  const arrival = findArrival(handler, evidence)
  const lacking = subject.cause?.link?.to ?? subject.cause?.node
  if (!arrival || handler.node === lacking || !calls.senderOf(handler)) return false
  const listEdited = (call: CodeStep) => calls.editsOf(call).map(({ path }) => path[0] ?? '')
  // A merge also stops at entries that it has, but it wasn't going to send anything.
  const stopsSend = (line: IndexedLine) =>
    isStop(line, handler, calls) &&
    calls.source.findFunction(line).lines.some(({ code }) => /\b(send|rpc|reply)\(/.test(code))
  const deciding = calls.source
    .listInOrder(handler.lines)
    .filter((line) => handler.sends.length > 0 || stopsSend(line))
  const [read, stores] = [calls.source.listNames(deciding), listEdited(arrival)]
  return stores.some((name) => read.has(name)) && !listEdited(handler).some((name) => stores.includes(name))
}

/** The other calls that had a part in a call's outcome: the cited ones, and the rest of its exchange. */
export function listInvolved(call: CodeStep, cited: CodeStep[], calls: CallIndex): Suspect[] {
  const findReceiver = (sender: CodeStep | undefined) =>
    sender?.sends.flatMap(({ eventId }) => {
      const event = calls.run.trace.events[eventId]
      const isToNode = event?.kind === 'send' && !isClient(event.dest)
      return (isToNode && calls.callOf(calls.run.index.sent[event.message]?.deliveries[0])) || []
    })[0]
  const receiver = findReceiver(call)
  const writes = cited.filter((other) => !isRead(other, calls)).reverse()
  return [...writes, calls.senderOf(call), receiver, findReceiver(receiver)].flatMap((other) =>
    other ? { call: other } : [],
  )
}

/** Pairs a call with the one that set its timer, last overwrote what its conditions tested, or got the value and didn't store it. */
function addOrigin(call: CodeStep, evidence: Evidence): Suspects {
  const { calls, cited, subject } = evidence
  const timer = calls.firedTimer(call)
  if (timer && timer.setBy.activity !== startupLabel)
    return [{ call }, { call: timer.setBy, line: timer.line }]
  const tested = calls.source.listNames(
    call.locals?.flatMap(({ isOperand, line }) => (isOperand ? line : [])) ?? [],
  )
  const input = calls
    .findInputs(call)
    .find(
      ({ edit }) =>
        edit.kind === 'value' &&
        edit.from !== undefined &&
        edit.path.slice(0, 2).some((name) => tested.has(name)),
    )
  if (input) return [{ call }, { call: input.call, line: input.edit.line }]
  const update = cited.findLast((other) => {
    const body = calls.messageOf(other)?.body
    return (
      other.node === call.node &&
      Number(other.eventId) < Number(call.eventId) &&
      body &&
      subject.isCarriedBy(body) &&
      !storesSubject(other, evidence)
    )
  })
  return [{ call }, update && { call: update }]
}

/** The last call that took the failure's value out of one of a node's variables. */
export function findRemoval(node: string, subject: Subject, calls: CallIndex): Suspect | undefined {
  for (const call of calls.callsOf(node).toReversed()) {
    const edit =
      call.at <= subject.endsAt &&
      calls
        .editsOf(call)
        .find((edit) => removesSubject(edit, subject) && !editsOtherLink(edit, subject, calls.run))
    if (edit) return { call, line: edit.line }
  }
  return undefined
}

/** The last cited write at another node, if the check blames a node's state rather than a message. */
function findRemoteWrite({ subject, calls, failing, cited }: Evidence): CodeStep | undefined {
  if (subject.cause?.link || (subject.value === undefined && subject.cause?.kind !== 'missing'))
    return undefined
  const writes = cited.flatMap((call) => {
    const message = calls.messageOf(call)
    return message && isClient(message.src) && !isRead(call, calls) ? { call, body: message.body } : []
  })
  const ofValue = writes.filter(({ body }) => subject.isCarriedBy(body))
  return (ofValue.length > 0 ? ofValue : writes).findLast(({ call }) => call.node !== failing.node)?.call
}

/** Whether a call handled data that its node had received before. */
function isRepeat(call: CodeStep, calls: CallIndex): boolean {
  const getPayload = (other: CodeStep) =>
    Object.entries(calls.messageOf(other)?.body ?? {}).filter(
      ([name, field]) => !isHeader(name) && typeof field === 'object',
    )
  const payload = getPayload(call)
  return (
    payload.length > 0 &&
    calls.callsOf(call.node).find((other) => isDeepStrictEqual(getPayload(other), payload)) !== call
  )
}

/** The earlier call in which the node stored the value, unless it has restarted since. */
function findArrival(call: CodeStep, evidence: Evidence): CodeStep | undefined {
  const own = evidence.calls.callsOf(call.node)
  const arrival = own
    .slice(0, own.indexOf(call))
    .findLast((other) => other.activity === startupLabel || storesSubject(other, evidence))
  return arrival?.activity === startupLabel ? undefined : arrival
}

function storesSubject({ eventId }: CodeStep, { calls, subject }: Evidence): boolean {
  return calls.run.events('learn').some(({ cause, value }) => cause === eventId && value === subject.value)
}

/** A client's request for data, of a type that never changes anything. Filling a cache doesn't count as a change. */
function isRead(call: CodeStep, calls: CallIndex): boolean {
  const reply = calls.run.trace.events[call.sends[0]?.eventId ?? -1]
  return (
    isClient(calls.messageOf(call)?.src ?? '') &&
    reply?.kind === 'send' &&
    !Object.keys(reply.body).every(isHeader) &&
    calls
      .callsOf(call.node)
      .filter(({ activity }) => activity === call.activity)
      .every(
        (other) =>
          other.sends.length <= 1 &&
          !other.timers &&
          calls.editsOf(other).every((edit) => edit.kind === 'value' && edit.from === 'undefined'),
      )
  )
}
