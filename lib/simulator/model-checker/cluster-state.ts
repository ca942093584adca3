import type { Micros } from '../cluster/event-queue.ts'
import type { Message } from '../protocol/message.ts'
import type { PartitionLinks } from '../trace/event.ts'
import type { NodeHistory } from './history-cache.ts'

/** A message on its way. */
export type Envelope = {
  kind: 'message'
  /** When it arrives if nothing is done to it, and when it has to at the latest. */
  at: Micros
  deadline: Micros
  to: number
  /** Equal messages have equal numbers. */
  id: number
  message: Message
  sentAt: Micros
  /** Its number among the messages from its sender to this node, from 1. */
  linkSeq: number
  /** Of a letter that is held back: the last history of the node that it is for, by its id, when it should have come. */
  delayedAtHistoryId: number | undefined
}

/** A timer that a node has set. */
export type PendingTimer = { kind: 'timer'; at: Micros; to: number; timer: number }

/** A choice that led to a cluster, and those before it. */
export type ScheduleChoice = { previous: ScheduleChoice | undefined } & (
  | { kind: 'asked'; request: number; at: number }
  /** A message, or a copy of it, arrived. */
  | { kind: 'arrived'; envelope: Envelope; at: number }
  | { kind: 'lost'; envelope: Envelope }
  | { kind: 'cut'; from: number; to: number; links: PartitionLinks }
)

/** All nodes at one moment, and what is on its way between them: plain data, and not changed once it is made. */
export type ClusterState = {
  now: Micros
  histories: readonly NodeHistory[]
  /** What is to come, in the order of time; at one time in the order in which it was sent or set. */
  pending: readonly (Envelope | PendingTimer)[]
  /** Letters that are late, and come when it is chosen. */
  delayed: readonly Envelope[]
  /** When each request was made, and which were answered at all, and too late, as bits. */
  requestTimes: readonly (Micros | undefined)[]
  repliedMask: number
  slowReplyMask: number
  /** How many messages were sent into a cut. */
  partitionDrops: number
  partition: { index: number; until: Micros } | undefined
  /** How many more things may go wrong. */
  faultsLeft: number
  /** By link, from the first node to the second and so on: how many messages were sent on it. */
  sentPerLink: readonly number[]
  /** How many timers have gone off in a row without making a difference. */
  idleTicks: number
  lastChoice: ScheduleChoice | undefined
}

/** Written out, for it is done at every turn, and much faster than what is general. */
export function cloneState(cluster: ClusterState): ClusterState {
  const {
    now,
    histories,
    pending,
    delayed,
    requestTimes,
    repliedMask,
    slowReplyMask,
    partitionDrops,
    partition,
    faultsLeft,
    sentPerLink,
    idleTicks,
    lastChoice,
  } = cluster
  return {
    now,
    histories,
    pending,
    delayed,
    requestTimes,
    repliedMask,
    slowReplyMask,
    partitionDrops,
    partition,
    faultsLeft,
    sentPerLink,
    idleTicks,
    lastChoice,
  }
}

/**
 * What happens in one millisecond happens at one moment; microseconds only keep it in order. Everything that is decided
 * by the time is decided by the moment, for clusters that differ in less are taken for one.
 */
export function floorToMs(time: Micros): number {
  return Math.floor(time / 1000)
}

/** Whether anything has happened since a letter was held back: before that it would not be late. */
export function canDeliverDelayed(
  { at, to, delayedAtHistoryId }: Envelope,
  { now, histories }: ClusterState,
): boolean {
  return floorToMs(now) > floorToMs(at) || histories[to]?.id !== delayedAtHistoryId
}

/** One text for clusters that have the same future: what differs is how they came to be, or less than a millisecond. */
export function fingerprintState(cluster: ClusterState): string {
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
  } = cluster
  let key = `${floorToMs(now)} ${faultsLeft} ${slowReplyMask} ${idleTicks} ${partition?.index}:${floorToMs(partition?.until ?? 0)}`
  for (const [request, at] of requestTimes.entries())
    key += at === undefined ? ' ?' : repliedMask & (1 << request) ? ' !' : ` ${floorToMs(at)}`
  for (const { id } of histories) key += `,${id}`
  for (const one of pending)
    key +=
      one.kind === 'message'
        ? `;${floorToMs(one.at)}m${one.id}`
        : `;${floorToMs(one.at)}t${one.to}.${one.timer}`
  for (const letter of delayed)
    key += `;${canDeliverDelayed(letter, cluster)}m${letter.id}.${floorToMs(letter.at)}`
  return key
}
