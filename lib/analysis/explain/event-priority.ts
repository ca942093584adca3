import type { ExplainedEvent } from '../../report/explanation.ts'
import type { Run } from '../../rules/checks/run.ts'
import type { Step } from '../../rules/checks/steps.ts'
import { isClient } from '../../simulator/protocol/message.ts'
import { findChangeTrigger, showsTrigger } from './change-trigger.ts'
import type { Subject } from './subject.ts'

/** Says which events a short view keeps, and what it omits with each of the others. */
export function prioritizeEvent(event: ExplainedEvent, subject: Subject, run: Run): ExplainedEvent {
  const { steps, cause } = subject
  const traced = run.trace.events[event.eventId ?? -1]
  // An arrow that isn't in flight shows both a send and its delivery.
  const delivery =
    traced?.kind === 'send' && event.arrow?.outcome === 'delivered'
      ? run.index.sent[traced.message]?.deliveries[0]
      : undefined
  const shown = steps.filter(({ eventId, at, text }) => {
    // A step about something that never happened has no event to match by.
    if (eventId === undefined) return at === event.at && text === event.text
    return eventId === traced?.id || eventId === delivery?.id
  })
  const isRequest = traced?.kind === 'send' && isClient(traced.src)
  const isRecovery = ['heal', 'start', 'resume'].includes(traced?.kind ?? '')
  const isFault = (event.kind === 'fault' && !isRecovery) || event.arrow?.outcome === 'dropped'
  let standsFor: Step['standsFor'] = shown.find((step) => step.standsFor)?.standsFor
  if (isRequest) standsFor ??= { kind: 'request', count: 1 }
  else if (isFault) standsFor ??= { kind: 'fault', count: 1 }
  const isRead = isRequest && traced.body.type === run.plan.observe?.request.type
  const isCited = shown.some(({ isContext }) => !isContext)
  // A learner may send any request, and random faults survive shrinking together with the one that the failure needs.
  const isIncidental = standsFor?.kind === 'fault' ? standsFor.count > 1 : !isCited && !run.plan.shrunkFrom
  const trigger = findChangeTrigger(subject, run)
  const madeChange =
    trigger !== undefined && event.arrow?.outcome !== 'in-flight' && showsTrigger(event, trigger, run)
  const tiers = [
    madeChange || shown.some((step) => step === cause || step.isDecisive || step.passesIf || step.comparison),
    standsFor !== undefined && !isRead && !isIncidental,
    isCited && !isRead && event.arrow?.outcome !== 'in-flight',
    true,
  ]
  return { ...event, standsFor, priority: event.priority ?? tiers.indexOf(true) }
}
