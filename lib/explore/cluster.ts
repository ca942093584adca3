import type { Message } from '../protocol/message.ts'
import type { Micros } from '../sim/queue.ts'
import type { Links } from '../trace/event.ts'
import type { History } from './histories.ts'

/** A message on its way. */
export type Letter = {
  kind: 'message'
  /** When it arrives if nothing is done to it, and when it has to at the latest. */
  at: Micros
  latest: Micros
  to: number
  /** Equal messages have equal numbers. */
  id: number
  message: Message
  sentAt: Micros
  /** Its number among the messages from its sender to this node, from 1. */
  place: number
  /** Of a letter that is held back: the last history of the node that it is for, by its id, when it should have come. */
  after: number | undefined
}

/** A timer that a node has set. */
export type Alarm = { kind: 'timer'; at: Micros; to: number; timer: number }

/** A choice that led to a cluster, and those before it. */
export type Choice = { before: Choice | undefined } & (
  | { kind: 'asked'; request: number; at: number }
  /** A message, or a copy of it, arrived. */
  | { kind: 'arrived'; letter: Letter; at: number }
  | { kind: 'lost'; letter: Letter }
  | { kind: 'cut'; from: number; to: number; links: Links }
)

/** All nodes at one moment, and what is on its way between them: plain data, and not changed once it is made. */
export type Cluster = {
  now: Micros
  histories: readonly History[]
  /** What is to come, in the order of time; at one time in the order in which it was sent or set. */
  due: readonly (Letter | Alarm)[]
  /** Letters that are late, and come when it is chosen. */
  late: readonly Letter[]
  /** When each request was made, and which were answered at all, and too late, as bits. */
  askedAt: readonly (Micros | undefined)[]
  answered: number
  slow: number
  /** How many messages were sent into a cut. */
  blocked: number
  cut: { which: number; until: Micros } | undefined
  /** How many more things may go wrong. */
  faults: number
  /** By link, from the first node to the second and so on: how many messages were sent on it. */
  sent: readonly number[]
  /** How many timers have gone off in a row without making a difference. */
  idle: number
  choices: Choice | undefined
}

/** Written out, for it is done at every turn, and much faster than what is general. */
export function copyOf(cluster: Cluster): Cluster {
  const { now, histories, due, late, askedAt, answered, slow, blocked, cut, faults, sent, idle, choices } =
    cluster
  return { now, histories, due, late, askedAt, answered, slow, blocked, cut, faults, sent, idle, choices }
}

/**
 * What happens in one millisecond happens at one moment; microseconds only keep it in order. Everything that is decided
 * by the time is decided by the moment, for clusters that differ in less are taken for one.
 */
export function momentOf(time: Micros): number {
  return Math.floor(time / 1000)
}

/** Whether anything has happened since a letter was held back: before that it would not be late. */
export function canCome({ at, to, after }: Letter, { now, histories }: Cluster): boolean {
  return momentOf(now) > momentOf(at) || histories[to]?.id !== after
}

/** One text for clusters that have the same future: what differs is how they came to be, or less than a millisecond. */
export function keyOf(cluster: Cluster): string {
  const { now, histories, due, late, askedAt, answered, slow, cut, faults, idle } = cluster
  let key = `${momentOf(now)} ${faults} ${slow} ${idle} ${cut?.which}:${momentOf(cut?.until ?? 0)}`
  for (const [request, at] of askedAt.entries())
    key += at === undefined ? ' ?' : answered & (1 << request) ? ' !' : ` ${momentOf(at)}`
  for (const { id } of histories) key += `,${id}`
  for (const one of due)
    key +=
      one.kind === 'message'
        ? `;${momentOf(one.at)}m${one.id}`
        : `;${momentOf(one.at)}t${one.to}.${one.timer}`
  for (const letter of late) key += `;${canCome(letter, cluster)}m${letter.id}.${momentOf(letter.at)}`
  return key
}
