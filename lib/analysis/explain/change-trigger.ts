// A check may blame a change in a node's state, such as "n2 stored 0." That doesn't say where to look, so the diagram
// also has the change's trigger: the event that the node was handling.

import type { ExplainedEvent } from '../../report/explanation.ts'
import { describeTrigger, isTrigger } from '../../rules/checks/deviation.ts'
import type { Run } from '../../rules/checks/run.ts'
import { step } from '../../rules/checks/steps.ts'
import { harnessClientId, isClient } from '../../simulator/protocol/message.ts'
import type { EventOf, TraceEvent } from '../../simulator/trace/event.ts'
import { describeStep, describeTraceEvent } from './events.ts'
import type { Subject } from './subject.ts'

type ChangeTrigger = EventOf<'deliver' | 'timer' | 'start'>

/** Undefined if the check doesn't blame a wrong change, or the trace doesn't say what made it. */
export function findChangeTrigger({ cause, isCount, isLate }: Subject, run: Run): ChangeTrigger | undefined {
  const change = run.trace.events[cause?.eventId ?? -1]
  // A change that was only late or costly isn't wrong.
  if (change === undefined || cause?.kind === 'missing' || isCount || isLate) return undefined
  const trigger = run.trace.events[change.cause ?? -1]
  if (!isTrigger(trigger) && trigger?.kind !== 'start') return undefined
  if (!isStateChange(change, trigger)) return undefined
  // A poll that follows a client's read also sees what changed before that read.
  const isRead =
    trigger.kind === 'deliver' &&
    isClient(trigger.src) &&
    run.messageOf(trigger).event.body.type === run.plan.observe?.request.type
  return isRead && isPolled(run) ? undefined : trigger
}

function isStateChange(event: TraceEvent, trigger: ChangeTrigger): boolean {
  if (event.kind !== 'unreadable') return ['learn', 'forget', 'restamp', 'repeat'].includes(event.kind)
  // A read that has a side effect, or that fails from the start, is itself the bug.
  const isSetup =
    trigger.kind === 'start' ||
    trigger.at <= 0 ||
    (trigger.kind === 'deliver' && trigger.src === harnessClientId)
  return event.reason !== 'side-effect' && !isSetup
}

/** Whether the nodes were real processes, whose state we poll and whose timers we can't see. */
function isPolled(run: Run): boolean {
  return run.events('learn', 'forget').some(({ observedAt }) => observedAt !== undefined)
}

/** Whether `event` is the trigger, or the send that stands for it. A duplicated message's send stands for its first copy. */
export function showsTrigger({ kind, eventId }: ExplainedEvent, trigger: ChangeTrigger, run: Run): boolean {
  if (kind === 'missing') return false
  const message = run.messageAt(trigger.id)
  return eventId === trigger.id || (message?.deliveries[0] === trigger && eventId === message.event.id)
}

export function describeChangeTrigger(trigger: ChangeTrigger, { value }: Subject, run: Run): ExplainedEvent {
  if (trigger.kind !== 'timer') return describeTraceEvent(trigger, run, value) as ExplainedEvent
  const guess = `A timer probably fired on ${trigger.node}, because no message had just arrived.`
  return describeStep(isPolled(run) ? step.event(trigger, guess) : describeTrigger(run, trigger), run)
}
