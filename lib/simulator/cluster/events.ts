import type { Message } from '../protocol/message.ts'
import type { DropReason } from '../trace/event.ts'
import { toCauseField } from './cause.ts'
import type { InFlightMessage } from './crash-after-send.ts'
import type { Observation } from './observer.ts'
import type { NewEvent } from './recorder.ts'

// The events that a run makes by the thousand. Each is one literal: in V8, spreading an optional field into an object
// costs more than delivering a message.

type Cause = number | undefined

export function createSendEvent(
  message: number,
  { src, dest, body }: Message,
  cause: Cause,
  at: number,
): NewEvent {
  return cause === undefined
    ? { kind: 'send', message, src, dest, body, at }
    : { kind: 'send', message, src, dest, body, cause, at }
}

export function createDeliverEvent(
  { message: { src, dest }, messageId, causeId }: InFlightMessage,
  at: number,
): NewEvent {
  return { kind: 'deliver', message: messageId, src, dest, cause: causeId, at }
}

export function createDropEvent(
  { message: { src, dest }, messageId: message, causeId: cause }: InFlightMessage,
  reason: DropReason,
  by: string | undefined,
  at: number,
): NewEvent {
  return by === undefined
    ? { kind: 'drop', message, src, dest, reason, cause, at }
    : { kind: 'drop', message, src, dest, reason, by, cause, at }
}

export function createTimerEvent(node: string, cause: Cause, at: number): NewEvent {
  return cause === undefined ? { kind: 'timer', node, at } : { kind: 'timer', node, cause, at }
}

export function createObservationEvent(sight: Observation, node: string, cause: Cause, at: number): NewEvent {
  return sight.kind === 'unreadable' || cause === undefined
    ? { ...sight, node, ...toCauseField(cause), at }
    : sight.record !== undefined
      ? { kind: sight.kind, value: sight.value, record: sight.record, node, cause, at }
      : { kind: sight.kind, value: sight.value, node, cause, at }
}
