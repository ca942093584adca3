import type { Message } from '../protocol/message.ts'
import type { DropReason } from '../trace/event.ts'
import { causedBy } from './cause.ts'
import type { Departure } from './last-words.ts'
import type { Sight } from './observer.ts'
import type { NewEvent } from './recorder.ts'

// The events that a run makes by the thousand. Each is one literal: in V8, spreading an optional field into an object
// costs more than delivering a message.

type Cause = number | undefined

export function sendEvent(message: number, { src, dest, body }: Message, cause: Cause, at: number): NewEvent {
  return cause === undefined
    ? { kind: 'send', message, src, dest, body, at }
    : { kind: 'send', message, src, dest, body, cause, at }
}

export function deliverEvent({ message: { src, dest }, number, sentBy }: Departure, at: number): NewEvent {
  return { kind: 'deliver', message: number, src, dest, cause: sentBy, at }
}

export function dropEvent(
  { message: { src, dest }, number: message, sentBy: cause }: Departure,
  reason: DropReason,
  by: string | undefined,
  at: number,
): NewEvent {
  return by === undefined
    ? { kind: 'drop', message, src, dest, reason, cause, at }
    : { kind: 'drop', message, src, dest, reason, by, cause, at }
}

export function timerEvent(node: string, cause: Cause, at: number): NewEvent {
  return cause === undefined ? { kind: 'timer', node, at } : { kind: 'timer', node, cause, at }
}

export function sightEvent(sight: Sight, node: string, cause: Cause, at: number): NewEvent {
  return sight.kind === 'unreadable' || cause === undefined
    ? { ...sight, node, ...causedBy(cause), at }
    : { kind: sight.kind, value: sight.value, node, cause, at }
}
