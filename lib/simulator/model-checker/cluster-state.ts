import type { Micros } from '../cluster/event-queue.ts'
import type { Message } from '../protocol/message.ts'
import type { PartitionLinks } from '../trace/event.ts'
import type { NodeHistory } from './history-cache.ts'

/** A message in flight. */
export type Envelope = {
  kind: 'message'
  /** The arrival time without faults. */
  at: Micros
  /** The latest arrival time if the message is delayed. */
  deadline: Micros
  to: number
  /** Identical messages share an ID. */
  id: number
  message: Message
  sentAt: Micros
  /** The 1-based sequence number on the link. */
  linkSeq: number
  /** The ID of the receiver's history at the time the message was delayed. */
  delayedAtHistoryId: number | undefined
}

export type PendingTimer = { kind: 'timer'; at: Micros; to: number; timer: number }

/** A linked list of the choices that led to a state, newest first. */
export type ScheduleChoice = { previous: ScheduleChoice | undefined } & (
  | { kind: 'request'; request: number; at: number }
  | { kind: 'deliver'; envelope: Envelope; at: number }
  | { kind: 'drop'; envelope: Envelope }
  | { kind: 'partition'; from: number; to: number; links: PartitionLinks }
)

/** A snapshot of all nodes and in-flight messages. Immutable once a transition has returned it. */
export type ClusterState = {
  now: Micros
  histories: readonly NodeHistory[]
  /** Sorted by time, with ties in insertion order. */
  pending: readonly (Envelope | PendingTimer)[]
  /** Delayed messages. The search chooses when to deliver them. */
  delayed: readonly Envelope[]
  requestTimes: readonly (Micros | undefined)[]
  /** Bit `i` is set if request `i` got a reply. */
  repliedMask: number
  /** Bit `i` is set if that reply was late. */
  slowReplyMask: number
  partitionDrops: number
  partition: { index: number; until: Micros } | undefined
  faultsLeft: number
  /** Message counts, indexed by `sender * nodeCount + receiver`. */
  sentPerLink: readonly number[]
  /** The number of consecutive timer ticks that had no effect. */
  idleTicks: number
  lastChoice: ScheduleChoice | undefined
}

/** Lists every field because this runs on each transition, and a spread is much slower. */
export function cloneState(state: ClusterState): ClusterState {
  return {
    now: state.now,
    histories: state.histories,
    pending: state.pending,
    delayed: state.delayed,
    requestTimes: state.requestTimes,
    repliedMask: state.repliedMask,
    slowReplyMask: state.slowReplyMask,
    partitionDrops: state.partitionDrops,
    partition: state.partition,
    faultsLeft: state.faultsLeft,
    sentPerLink: state.sentPerLink,
    idleTicks: state.idleTicks,
    lastChoice: state.lastChoice,
  }
}

/**
 * Events in the same millisecond count as simultaneous; microseconds only order them. Fingerprints ignore
 * microseconds, so decisions in the search must ignore them too.
 */
export function floorToMs(time: Micros): number {
  return Math.floor(time / 1000)
}

/** A delay has no effect until time has passed or the receiver has handled another input. */
export function canDeliverDelayed(
  { at, to, delayedAtHistoryId }: Envelope,
  { now, histories }: ClusterState,
): boolean {
  return floorToMs(now) > floorToMs(at) || histories[to]?.id !== delayedAtHistoryId
}

/** A deduplication key. States with the same fingerprint have the same possible futures. */
export function fingerprintState(state: ClusterState): string {
  const {
    now,
    histories,
    pending,
    delayed,
    requestTimes,
    repliedMask,
    slowReplyMask,
    partition,
    faultsLeft,
    idleTicks,
  } = state
  let key = `${floorToMs(now)} ${faultsLeft} ${slowReplyMask} ${idleTicks} ${partition?.index}:${floorToMs(partition?.until ?? 0)}`
  for (const [request, at] of requestTimes.entries())
    key += at === undefined ? ' ?' : repliedMask & (1 << request) ? ' !' : ` ${floorToMs(at)}`
  for (const { id } of histories) key += `,${id}`
  for (const event of pending)
    key +=
      event.kind === 'message'
        ? `;${floorToMs(event.at)}m${event.id}`
        : `;${floorToMs(event.at)}t${event.to}.${event.timer}`
  for (const envelope of delayed)
    key += `;${canDeliverDelayed(envelope, state)}m${envelope.id}.${floorToMs(envelope.at)}`
  return key
}
