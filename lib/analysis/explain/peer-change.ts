// A node that correctly merges a wrong message goes wrong too, and the trace is the same as if its merge had the bug.
// So a report shows the merge, and also how the peer came to send that message.

import { uniqBy } from 'es-toolkit/array'
import type { Run } from '../../rules/checks/run.ts'
import { hasPayload } from '../../rules/checks/values/request-types.ts'
import type { RecordedCall } from '../../runtime/program/code-recording.ts'
import { isClient } from '../../simulator/protocol/message.ts'
import type { EventOf } from '../../simulator/trace/event.ts'
import { getContentKey } from '../../simulator/trace/lazy-body.ts'
import type { SentMessage } from '../../simulator/trace/trace-index.ts'
import type { CallIndex } from './calls.ts'
import { addsCode } from './related-call.ts'
import { editsSubject, type Subject } from './subject.ts'

/** Each hop takes a row of the diagram. */
const maxHops = 3

/** The peer's message, if the blamed event is that it made a wrong change to a node's reads. */
function findMergedMessage({ cause, value, isCount, isLate }: Subject, run: Run): SentMessage | undefined {
  const event = run.trace.events[cause?.eventId ?? -1]
  if (event === undefined || isCount || isLate) return undefined
  // A set that only grows is right to store a peer's value, whatever else the check finds.
  const changes =
    run.plan.replicas?.kind === 'value-set' ? run.events('forget') : run.events('learn', 'forget')
  const change = changes.find(
    (other) =>
      (other === event || other.cause === event.id) && (value === undefined || other.value === value),
  )
  const trigger = change && run.triggerOf(change)
  return trigger?.kind === 'node' ? trigger.message : undefined
}

/**
 * The last call that changed the peer before it sent the blamed message. If that was the same merge and stored nothing, the
 * peer only passed the change on, and the call that changed its own sender follows. Empty if they would explain nothing.
 */
export function listPeerChanges(failing: RecordedCall, subject: Subject, calls: CallIndex): RecordedCall[] {
  const changes: RecordedCall[] = []
  let sender = calls.callOf(findMergedMessage(subject, calls.run)?.event)
  while (sender && changes.length < maxHops) {
    const change = findLastChange(sender, subject, calls)
    if (change === undefined) break
    changes.push(change)
    const stored = listStored(change.eventId, calls.run)
    // A peer that stored the value in question, or a client's add to a count, got its state in the ordinary way.
    const isOrdinary = stored.some((learn) =>
      calls.run.plan.replicas?.kind === 'counter'
        ? calls.run.triggerOf(learn).kind === 'client'
        : learn.value === subject.value,
    )
    if (!isOrdinary && addsCode(change, failing, calls)) return changes
    if (stored.length > 0) break
    sender = calls.senderOf(change)
  }
  return []
}

const listStored = (triggerId: number | undefined, run: Run): EventOf<'learn'>[] =>
  run.events('learn').filter(({ cause }) => triggerId !== undefined && cause === triggerId)

/** The last call to change a variable that `sender` uses. It may be `sender` itself. */
function findLastChange(sender: RecordedCall, subject: Subject, calls: CallIndex): RecordedCall | undefined {
  const firings = calls.firedTimer(sender)?.firings ?? []
  const own = calls.editsOf(sender).map((edit) => ({ call: sender, edit }))
  // A periodic timer keeps its own books in every round, such as a cursor, which would hide any other change.
  return [...own, ...calls.findInputs(sender)].find(
    ({ call, edit }) => !calls.isSetup(call) && (!firings.includes(call) || editsSubject(edit, subject)),
  )?.call
}

/**
 * Without a recording, we don't see the peer's variables. This is the last message that was new to the peer before it sent
 * the blamed one, if that came from a node, and didn't simply make the peer store a value.
 */
export function findLastNews(subject: Subject, run: Run): EventOf<'deliver'> | undefined {
  const send = findMergedMessage(subject, run)?.event
  if (send === undefined) return undefined
  const deliveries = run.events('deliver').filter(({ id, dest }) => dest === send.src && id < send.id)
  const news = uniqBy(
    deliveries.filter((delivery) => hasPayload(run.messageOf(delivery))),
    (delivery) => getContentKey(run.messageOf(delivery).event.body),
  ).at(-1)
  return news && !isClient(news.src) && listStored(news.id, run).length === 0 ? news : undefined
}
