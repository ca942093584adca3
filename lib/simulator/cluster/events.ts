import type { Message } from '../protocol/message.ts'
import type { DropReason } from '../trace/event.ts'
import { toCauseField } from './cause.ts'
import type { InFlightMessage } from './crash-after-send.ts'
import type { Observation } from './observer.ts'
import type { NewEvent } from './recorder.ts'

// Constructors for the most frequent trace events. They use plain literals because, in V8, spreading an
// optional field costs more than delivering a message.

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
  partition: string | undefined,
  at: number,
): NewEvent {
  return partition === undefined
    ? { kind: 'drop', message, src, dest, reason, cause, at }
    : { kind: 'drop', message, src, dest, reason, by: partition, cause, at }
}

export function createTimerEvent(node: string, cause: Cause, at: number): NewEvent {
  return cause === undefined ? { kind: 'timer', node, at } : { kind: 'timer', node, cause, at }
}

export function createObservationEvent(
  observation: Observation,
  node: string,
  cause: Cause,
  at: number,
): NewEvent {
  if (observation.kind === 'unreadable' || cause === undefined || 'siblingVersions' in observation)
    return { ...observation, node, ...toCauseField(cause), at }
  const { kind, value, record } = observation
  if (record !== undefined && 'version' in observation)
    return { kind: observation.kind, value, record, version: observation.version, node, cause, at }
  return record === undefined ? { kind, value, node, cause, at } : { kind, value, record, node, cause, at }
}
