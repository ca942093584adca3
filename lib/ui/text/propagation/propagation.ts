import type { Value } from '../../../simulator/protocol/message.ts'
import type { Canvas } from '../render-options.ts'

/** Who knew what when, read from a trace once, so that any moment of it can be drawn at once. Times are simulated ms. */
export type Propagation = {
  nodes: string[]
  /** In the order they were written; then those that no client wrote, in the order they turned up. */
  values: PropagatedValue[]
  /** Each moment at which something that the table shows changes, ascending. */
  changeTimes: number[]
  /** When each node-to-node message was sent, ascending. */
  sendTimes: number[]
  /** How many (node, value) pairs are known from each moment on, ascending in time. */
  informed: { at: number; pairs: number }[]
  /** What became of each node, ascending in time; a node without entries is up throughout. */
  health: Map<string, { at: number; state: NodeHealth }[]>
  partitions: { name: string; from: number; to: number }[]
  end: number
}

/** What was learned after the moment `since` is marked as new. */
export type PropagationCanvas = Canvas & { since: number }

export type NodeHealth = 'up' | 'down' | 'paused'

export type PropagatedValue = {
  value: Value
  /** Absent on a value that appeared without a client having written it. */
  written?: { at: number; node: string; client: string }
  presence: Map<string, PresenceInterval[]>
}

/** A stretch of time in which a node knew a value. `to` is Infinity when it never forgot it. */
export type PresenceInterval = {
  from: number
  to: number
  /** Messages between nodes that carried it here: 0 where a client or the node itself brought it. */
  hops: number
  /** The node or client it came from; absent when no message brought it. */
  source?: string
}

/** What a node knew of a value at a moment, if anything. */
export function presenceAt(
  { presence }: PropagatedValue,
  node: string,
  at: number,
): PresenceInterval | undefined {
  return presence.get(node)?.findLast(({ from, to }) => from <= at && at < to)
}

/** Whether a node had known a value before a moment, and no longer does. */
export function hasDroppedValue({ presence }: PropagatedValue, node: string, at: number): boolean {
  const last = presence.get(node)?.findLast(({ from }) => from <= at)
  return last !== undefined && last.to <= at
}

export function healthAt({ health }: Propagation, node: string, at: number): NodeHealth {
  return health.get(node)?.findLast((entry) => entry.at <= at)?.state ?? 'up'
}

/** When the last thing that the table shows happens. */
export function lastChangeTime({ changeTimes, end }: Propagation): number {
  return changeTimes.at(-1) ?? end
}

/** The values that a client has written, or a node shown, by then. */
export function valuesAt({ values }: Propagation, at: number): PropagatedValue[] {
  return values.filter(({ written, presence }) => (written?.at ?? firstSeen(presence)) <= at)
}

export function countSendsUntil({ sendTimes }: Propagation, at: number): number {
  const next = sendTimes.findIndex((time) => time > at)
  return next === -1 ? sendTimes.length : next
}

function firstSeen(knowledge: Map<string, PresenceInterval[]>): number {
  return Math.min(...[...knowledge.values()].map(([first]) => first?.from ?? Number.POSITIVE_INFINITY))
}
