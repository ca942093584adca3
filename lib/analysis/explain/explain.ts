import { pick } from 'es-toolkit/object'
import { formatExactTime, formatTime, formatTimeClause } from '../../common/format.ts'
import type { Arrow, CallExcerpt, ExplainedEvent, Explanation, NodeChange } from '../../report/explanation.ts'
import { getFailureHeading } from '../../report/failure-heading.ts'
import type { CheckResult, Diagnosis } from '../../report/report.ts'
import { addSlipToExplanation } from '../../report/slip.ts'
import { crashCheckId } from '../../rules/checks/crash-steps.ts'
import type { Run } from '../../rules/checks/run.ts'
import { findCauseStep } from '../../rules/checks/steps.ts'
import { missingReply } from '../../rules/mistakes/missing-reply.ts'
import type { RecordedCall, RecordedCode, RecordingLimit } from '../../runtime/program/code-recording.ts'
import { isClient } from '../../simulator/protocol/message.ts'
import type { TraceEvent } from '../../simulator/trace/event.ts'
import { CallIndex } from './calls.ts'
import { describeChangeTrigger, findChangeTrigger, showsTrigger } from './change-trigger.ts'
import { prioritizeEvent } from './event-priority.ts'
import { describeStep, describeTraceEvent, describeUncitedCall, listReplicaChanges } from './events.ts'
import { buildExcerpts } from './excerpt.ts'
import { findStuckGoroutines, type StuckGoroutines } from './goroutines.ts'
import { findLostWork } from './lost-work.ts'
import { findLastNews, listPeerChanges } from './peer-change.ts'
import { buildPicture } from './pictures.ts'
import { findRemoval, listExchangeCalls, listSuspectReads, pairCall } from './related-call.ts'
import { selectCalls } from './select-calls.ts'
import { findMessageSlip } from './stray-messages.ts'
import { editsPeer, editsSubject, findSubject, removesSubject, type Subject } from './subject.ts'
import { describeResult, listUnanswered } from './wording.ts'

/** Instrumenting more events than this would noticeably delay a report, so a longer run is recorded only in part. */
const maxRecordedEvents = 6000
const maxEventsToReachCause = 20_000

/** How much of a run to record. The code of the blamed event is worth a longer wait. */
export function getRecordingLimit({ id, at = 0, steps = [], tally, traffic }: CheckResult): RecordingLimit {
  if (id === crashCheckId) return { maxEvents: maxEventsToReachCause }
  const cause = findCauseStep(steps)
  const causeId = cause?.eventId ?? 0
  // The call that sent a counted message makes sense without the calls before it.
  if ((tally || traffic) && cause?.kind === 'send')
    return { maxEvents: maxRecordedEvents, mustInclude: cause.at }
  const needsMore = causeId >= maxRecordedEvents && causeId < maxEventsToReachCause
  const failsAt = Math.max(at, ...steps.map((step) => step.at))
  return { maxEvents: needsMore ? maxEventsToReachCause : maxRecordedEvents, failsAt }
}

const maxChangesPerEvent = 2

/** `own` is the call in which the event happened, and `shown` is the call whose code it shows. */
type Entry = {
  event: ExplainedEvent
  isCause?: boolean
  own?: RecordedCall | undefined
  shown?: RecordedCall | undefined
}

/**
 * Explains a failed check from the run that it failed in. `diagnosis` must be about the same run. Without a `recording`,
 * the explanation has no code or variables.
 */
export function explainFailure(
  check: CheckResult,
  run: Run,
  { recording, diagnosis }: { recording?: RecordedCode | undefined; diagnosis?: Diagnosis | undefined } = {},
): Explanation {
  const subject = findSubject(check, run)
  const cited = subject.steps.map((step): Entry => {
    const event = describeStep(step, run, subject.value)
    const isCause = step === subject.cause
    return { event: isCause && check.id === crashCheckId ? { ...event, kind: 'error' } : event, isCause }
  })
  if (cited.length === 0)
    cited.push({ event: { at: subject.endsAt, kind: 'note', text: 'The check failed.', changes: [] } })
  const calls = recording && new CallIndex(run, recording)
  const stuck = calls && findStuckGoroutines(check, subject, calls)
  // Another diagnosis may know why a handler waits, but that of a missing reply only guesses.
  const isBlocked =
    stuck?.cause !== undefined &&
    (stuck.cause.kind !== 'handler' || [undefined, missingReply.slug].includes(diagnosis?.slug))
  const { entries, opening } = calls
    ? addGoroutines(
        addGoroutines(addCode(cited, subject, calls), stuck),
        stuck?.blamed ? undefined : findLostWork(subject, calls),
      )
    : { entries: addLastNews(cited, subject, run), opening: cited.find(({ isCause }) => isCause) }
  const joined = joinMessages(addTrigger(entries, subject, run), opening, subject, run)
  const events = joined
    .map(({ event }) => prioritizeEvent(dateCode(event), subject, run))
    .map((event) => (check.isUndecided ? withoutAccusation(event) : event))
  const explanation = {
    // An error's own text comes first.
    title: check.id === crashCheckId ? '' : getFailureHeading(check),
    headline: check.message,
    isStar: !check.required,
    picture: buildPicture(check, subject, events, run),
    events,
    opensOn: opening ? joined.findIndex(({ parts }) => parts.includes(opening)) : events.length - 1,
    ...(isBlocked && { isBlocked }),
    cause: isBlocked
      ? stuck.cause && pick(stuck.cause, ['title', 'fix', 'observed'])
      : diagnosis && {
          title: diagnosis.title,
          fix: diagnosis.fix,
          observed: diagnosis.evidence,
          ...(diagnosis.unusualData && { unusualData: diagnosis.unusualData }),
        },
  }
  return addSlipToExplanation(
    explanation,
    findMessageSlip(run, check, Object.values(recording?.sources ?? {})),
  )
}

/** If either of two states may be right, then a node that didn't send or store one of them may be right too. */
function withoutAccusation(event: ExplainedEvent): ExplainedEvent {
  return event.kind === 'missing' ? { ...event, kind: 'note' } : event
}

/** An event can show the code of another moment, such as the send of a message that it receives. */
function dateCode(event: ExplainedEvent): ExplainedEvent {
  const calls = event.calls?.map((call) => ({ ...call, title: addTime(call.title, call.at, event.at) }))
  return calls ? { ...event, calls } : event
}

function addTime(text: string, at: number, shownAt: number): string {
  const time = formatExactTime(at)
  return time === formatExactTime(shownAt) ? text : `${text} ${formatTimeClause(at, `at ${time}`)}`
}

/** Gives each event its code and variables, and chooses the one to open on. */
function addCode(
  steps: Entry[],
  subject: Subject,
  calls: CallIndex,
): { entries: Entry[]; opening: Entry | undefined } {
  const { byStep, cited, failing } = selectCalls(subject, calls)
  const entries = steps.map(
    (entry, index): Entry => ({
      ...entry,
      own: calls.callOf(calls.run.trace.events[entry.event.eventId ?? -1]),
      shown: byStep[index],
    }),
  )
  const addEvent = (call: RecordedCall | undefined) => {
    if (call && !calls.isSetup(call)) insertCall(entries, call, subject, calls)
  }
  // A partial recording can't tell which call last changed a variable.
  if (failing && subject.endsAt < (calls.recording.until ?? Infinity)) {
    addEvent(findRemoval(failing.node, subject, calls))
    if (calls.isIdleTimer(failing)) addEvent(calls.findInputs(failing)[0]?.call)
  }
  const peerChanges = failing ? listPeerChanges(failing, subject, calls) : []
  for (const change of peerChanges) addEvent(change)
  addEvent(findTimeout(entries, subject, calls))
  insertPendingTimer(entries, subject, calls)

  const described = entries.map((entry): Entry => {
    const { own, shown, event } = entry
    // A request has no effect until it arrives.
    const ofCall = entries.filter((other) => other.own === own)
    const isFirst =
      ofCall.find((other) => !ofCall.some((later) => isArrivalOf(other.event, later.event, calls.run))) ===
      entry
    const changes =
      own && isFirst && !event.comparison ? listVariableChanges(own, failing, subject, calls) : []
    const paired = shown ? pairCall(shown, cited, subject, calls) : []
    if (shown === failing) paired.splice(1, 0, ...peerChanges.slice(-1))
    if (shown && shown === failing) paired.push(...listSuspectReads(shown, subject, calls))
    const others = shown && shown === failing ? listExchangeCalls(shown, subject, calls) : undefined
    const excerpts = buildExcerpts(paired, failing, subject, calls, others)
    return { ...entry, event: { ...event, changes, calls: excerpts.length > 0 ? excerpts : undefined } }
  })
  const blamed = described.find(({ isCause }) => isCause)
  if (failing === undefined || blamed?.own === failing) return { entries: described, opening: blamed }
  // Something that didn't happen borrows its code. If that code has an event of its own, the pointer goes there.
  const owner = described.findLast(({ own, shown }) => own === failing && shown === failing)
  return { entries: described, opening: owner ?? blamed }
}

/** Adds the waiting goroutines as events. Their code goes before the failure's own only if one of them is blamed. */
function addGoroutines(
  coded: ReturnType<typeof addCode>,
  stuck: StuckGoroutines | undefined,
): ReturnType<typeof addCode> {
  if (stuck === undefined) return coded
  const entries = [...coded.entries]
  const added = stuck.events.map((event): Entry => ({ event: { ...event, calls: stuck.excerpts } }))
  for (const entry of added) {
    const { at, eventId = Infinity } = entry.event
    const isEarlier = ({ event }: Entry) =>
      event.at < at || (event.at === at && (event.eventId ?? -1) <= eventId)
    entries.splice(entries.findLastIndex(isEarlier) + 1, 0, entry)
  }
  const blamed = added[stuck.events.indexOf(stuck.blamed as ExplainedEvent)]
  const opening = blamed ?? coded.opening
  const own = coded.opening?.event.calls ?? []
  const isNew = (excerpts: CallExcerpt[]) => (excerpt: CallExcerpt) =>
    !excerpts.some(({ functions }) =>
      functions.some(
        ({ file, lines }) =>
          file === excerpt.keyLine.file && lines.some(({ line }) => line === excerpt.keyLine.line),
      ),
    )
  const calls = blamed
    ? [...stuck.excerpts, ...(stuck.cause ? [] : own.filter(isNew(stuck.excerpts)))]
    : [...own, ...stuck.excerpts.filter(isNew(own))]
  if (opening && calls.length > 0) opening.event = { ...opening.event, calls }
  return { entries, opening }
}

/** Adds the message that may have led a peer to send the blamed one, unless a step cites it. */
function addLastNews(entries: Entry[], subject: Subject, run: Run): Entry[] {
  const news = findLastNews(subject, run)
  const event = news && describeTraceEvent(news, run, subject.value)
  if (!event || entries.some((entry) => run.messageAt(entry.event.eventId) === run.messageOf(news)))
    return entries
  return entries.toSpliced(entries.findLastIndex((entry) => isBefore(entry.event, news)) + 1, 0, { event })
}

/** Adds the event that made the blamed change, with that change's code, unless an entry already shows it. */
function addTrigger(entries: Entry[], subject: Subject, run: Run): Entry[] {
  const trigger = findChangeTrigger(subject, run)
  if (!trigger || entries.some(({ event }) => showsTrigger(event, trigger, run))) return entries
  const blamed = entries.findIndex(({ isCause }) => isCause)
  const event = { ...describeChangeTrigger(trigger, subject, run), calls: entries[blamed]?.event.calls }
  const previous = entries.slice(0, blamed).findLastIndex((entry) => isBefore(entry.event, trigger))
  return entries.toSpliced(previous + 1, 0, { event })
}

/** Adds an event for a call that has none yet, in time order. */
function insertCall(entries: Entry[], call: RecordedCall, subject: Subject, calls: CallIndex): void {
  if (entries.some(({ own }) => own === call)) return
  const order = calls.recording.calls
  const isLater = ({ event, own }: Entry) =>
    event.at === call.at ? !own || order.indexOf(own) > order.indexOf(call) : event.at > call.at
  const index = entries.findIndex(isLater)
  const entry = { event: describeUncitedCall(call, calls, subject.value), own: call, shown: call }
  entries.splice(index === -1 ? entries.length : index, 0, entry)
}

/**
 * A node that failed to act may have been waiting for a timer that wasn't due until after the deadline. The trace has no
 * event for setting a timer, so a check can't cite it.
 */
function insertPendingTimer(entries: Entry[], { cause, failsAt }: Subject, calls: CallIndex): void {
  if (cause?.kind !== 'missing' || cause.node === undefined) return
  const timer = calls.timersOf(cause.node).findLast(({ setBy, delayMs, canceled }) => {
    const endsAt = Math.min(setBy.at + delayMs, canceled?.call.at ?? Infinity)
    return setBy.at < failsAt && failsAt < endsAt && entries.some(({ own }) => own === setBy)
  })
  if (timer === undefined) return
  const { setBy, delayMs, line } = timer
  const { at, node } = setBy
  const text = `${node} set ${line ? 'a timer' : 'an RPC timeout'} of ${formatTime(delayMs)}.`
  const event: ExplainedEvent = { at, node, kind: 'timer', text, changes: [], priority: 0 }
  entries.splice(entries.findLastIndex(({ own }) => own === setBy) + 1, 0, { event, shown: setBy })
}

/** The first timeout of a request that one of the events' calls sent to another node of the failure. */
function findTimeout(entries: Entry[], subject: Subject, calls: CallIndex): RecordedCall | undefined {
  for (const { own } of entries.toReversed()) {
    if (!own?.timers) continue
    const timeouts = calls
      .timersOf(own.node)
      .flatMap(({ setBy, line, firings }) => (setBy === own && !line ? firings : []))
    const timeout = timeouts.find(
      (fired) =>
        fired.at <= subject.endsAt &&
        listUnanswered(own, fired, calls).some(({ dest }) => subject.nodes.includes(dest)),
    )
    if (timeout) return timeout
  }
  return undefined
}

/**
 * The edits that drop the value, then those about the other node, then those that overwrite what the failing call reads.
 * Storing the value is left out, because the events already say that.
 */
function listVariableChanges(
  call: RecordedCall,
  failing: RecordedCall | undefined,
  subject: Subject,
  calls: CallIndex,
): NodeChange[] {
  const { edits, variables } = calls.stateOf(call)
  const read =
    failing?.node === call.node && failing !== call ? calls.source.listNames(failing.lines) : new Set()
  const isInvolved = subject.nodes.slice(0, 2).includes(call.node)
  const overwrites = edits.filter((edit) => edit.kind === 'value' && edit.from !== undefined)
  const texts = [
    ...edits.filter((edit) => removesSubject(edit, subject)),
    ...edits.filter((edit) => isInvolved && editsPeer(edit, call.node, subject)),
    ...overwrites.filter(
      (edit) => !editsSubject(edit, subject) && edit.path.slice(0, 2).some((name) => read.has(name)),
    ),
  ].map((edit) => describeResult(edit, variables, subject.isMentionedIn))
  return [...new Set(texts)]
    .slice(0, maxChangesPerEvent)
    .map((text) => ({ node: call.node, text, isVariable: true }))
}

/**
 * A message is one arrow, unless something happens at either end while it's in flight. Then its send and its delivery
 * are separate events, which shows the race. Each delivery also gets what it changed in the receiver's reads.
 * A client's request is one event with the comparison that its arrival led to.
 */
function joinMessages(entries: Entry[], opening: Entry | undefined, subject: Subject, run: Run) {
  const queue = [...entries]
  const joined: { event: ExplainedEvent; parts: Entry[] }[] = []
  for (let entry = queue.shift(); entry; entry = queue.shift()) {
    const { event } = entry
    const [next] = queue
    if (next?.event.comparison && isArrivalOf(event, next.event, run) && next.event.at === event.at) {
      queue.shift()
      joined.push({
        event: { ...next.event, eventId: event.eventId, text: event.text, priority: 0 },
        parts: [entry, next],
      })
      continue
    }
    const flight = classifyFlight(event, queue, opening, run)
    switch (flight.kind) {
      case 'unjoined':
        joined.push({ event, parts: [entry] })
        break
      case 'uncited-race': {
        const described = describeTraceEvent(flight.delivery, run, subject.value) as ExplainedEvent
        const position = queue.findLastIndex((other) => isBefore(other.event, flight.delivery)) + 1
        queue.splice(position, 0, { event: { ...described, calls: event.calls } })
        joined.push({ event, parts: [entry] })
        break
      }
      case 'delivered': {
        const { arrow, delivery, arrival } = flight
        if (arrival) queue.shift()
        const send = 'message' in delivery ? run.index.sent[delivery.message]?.event : undefined
        const sentAt = joined.find((earlier) => earlier.event.eventId === send?.id)?.event.at
        const calls = arrival && entry !== opening ? arrival.event.calls : event.calls
        const effects = describeEffects(event, flight, subject, run)
        joined.push({
          event: { ...event, arrow: { ...arrow, outcome: 'delivered', sentAt }, ...effects, calls },
          parts: arrival ? [entry, arrival] : [entry],
        })
      }
    }
  }
  return joined
}

/** Whether `request` is a client's send, and `arrival` is its delivery. */
function isArrivalOf(request: ExplainedEvent, arrival: ExplainedEvent, run: Run): boolean {
  const send = run.trace.events[request.eventId ?? -1]
  if (send?.kind !== 'send' || !isClient(send.src)) return false
  return run.index.sent[send.message]?.deliveries.some(({ id }) => id === arrival.eventId) === true
}

/** The arrow reaches the receiver. `arrival` is the next entry, if that cites the delivery and so becomes part of the arrow. */
type DeliveredFlight = { kind: 'delivered'; arrow: Arrow; delivery: TraceEvent; arrival?: Entry }

type Flight =
  | DeliveredFlight
  /** The event isn't a message that arrived, or a later entry shows the delivery by itself. */
  | { kind: 'unjoined' }
  /** Something happened in flight, but no entry cites the delivery, so it needs a new one. */
  | { kind: 'uncited-race'; delivery: TraceEvent }

function classifyFlight(event: ExplainedEvent, later: Entry[], opening: Entry | undefined, run: Run): Flight {
  const { arrow } = event
  const traced = run.trace.events[event.eventId ?? -1]
  const delivery = traced?.kind === 'send' ? run.index.sent[traced.message]?.deliveries[0] : traced
  if (arrow === undefined || arrow.outcome === 'dropped' || delivery === undefined)
    return { kind: 'unjoined' }
  const arrival = delivery === traced ? undefined : later.find((other) => other.event.eventId === delivery.id)
  if (arrival) {
    // An arrow has the time of its send, when the receiver hadn't yet gone wrong.
    const isBlamed = arrival === opening || arrival.event.comparison !== undefined
    const canJoin = arrival === later[0] && !arrival.event.arrow?.remark && !isBlamed
    return canJoin ? { kind: 'delivered', arrow, delivery, arrival } : { kind: 'unjoined' }
  }
  const hasRace = !arrow.remark && later.some((other) => racesWith(other.event, event, delivery))
  return hasRace ? { kind: 'uncited-race', delivery } : { kind: 'delivered', arrow, delivery }
}

/** What a delivered message changed at both ends. Leaves out the receiver's reads if a step already shows them. */
function describeEffects(
  event: ExplainedEvent,
  { delivery, arrival }: DeliveredFlight,
  subject: Subject,
  run: Run,
) {
  const isStateShown = event.comparison !== undefined || citesChangeBy(delivery, subject, run)
  const stored = isStateShown ? [] : listReplicaChanges(delivery, run, subject.value)
  return { changes: mergeChanges(event, arrival?.event, stored, delivery.at) }
}

function isBefore({ at, eventId }: ExplainedEvent, delivery: TraceEvent): boolean {
  return eventId === undefined ? at < delivery.at : eventId < delivery.id
}

/** Whether `other` happens at either end of a message while that message is in flight. */
function racesWith(other: ExplainedEvent, { at, arrow }: ExplainedEvent, delivery: TraceEvent): boolean {
  const isDuringFlight = other.eventId !== undefined && other.at > at && isBefore(other, delivery)
  return isDuringFlight && [arrow?.from, arrow?.to].includes(other.node ?? '')
}

function citesChangeBy(delivery: TraceEvent, { steps, cause }: Subject, run: Run): boolean {
  if (cause?.kind === 'forget' && run.trace.events[cause.eventId ?? -1]?.cause === delivery.id) return true
  return steps.some(
    ({ kind, eventId = -1 }) => kind === 'learn' && run.trace.events[eventId]?.cause === delivery.id,
  )
}

/** The sender's changes, and then the receiver's, the first of which says when the message arrived. */
function mergeChanges(
  event: ExplainedEvent,
  arrival: ExplainedEvent | undefined,
  stored: NodeChange[],
  deliveredAt: number,
): NodeChange[] {
  const isOnSender = ({ node }: NodeChange) => node === event.arrow?.from
  const onReceiver = [...event.changes, ...(arrival?.changes ?? [])].filter((change) => !isOnSender(change))
  const effects = [...stored, ...onReceiver].map((change, index) =>
    index === 0 ? { ...change, text: addTime(change.text, deliveredAt, event.at) } : change,
  )
  return [...event.changes.filter(isOnSender), ...effects]
}
