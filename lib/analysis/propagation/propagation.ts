import { formatJson } from '../../common/format.ts'
import { isClient, type Value } from '../../simulator/protocol/message.ts'
import type { ReplicaRecord } from '../../simulator/trace/event.ts'
import type { PresenceSpan } from '../../simulator/trace/replica-state.ts'
import { isOpenAt } from '../../simulator/trace/replica-state.ts'

/** A run's values and nodes, as its tables and pictures need them. Times are simulated ms, in ascending order. */
export type Propagation = {
  nodes: string[]
  /** In write order, followed by any values that no client wrote. */
  values: PropagatedValue[]
  /** Times at which replica state, node health or a partition changes. */
  changeTimes: number[]
  /** Health transitions by node. A node with no entries is always up. */
  health: Map<string, { at: number; state: NodeHealth }[]>
  end: number
}

export type NodeHealth = 'up' | 'down' | 'paused'

export type PropagatedValue = {
  value: Value
  /** Set for structured state, such as a store entry. `value` is then its ID and label. */
  record?: ReplicaRecord | undefined
  /** Absent if no client wrote the value. */
  written?: { at: number; node: string; client: string; eventId: number }
  presence: Map<string, PresenceSpan[]>
}

/** Whether the value began at this node, instead of coming from another. */
export const isOrigin = ({ delivery }: PresenceSpan) => delivery === undefined || isClient(delivery.src)

export const formatStored = ({ record }: PropagatedValue) => formatJson(record?.value ?? null)

/** Graders also test keys such as "" and "__proto__", which make poor examples. */
export const isUnusualKey = (key: unknown) => typeof key === 'string' && !/^[a-z]/i.test(key)

export const hasUnusualKey = ({ record }: PropagatedValue) => isUnusualKey(record?.key)

export function presenceAt(
  { presence }: PropagatedValue,
  node: string,
  at: number,
): PresenceSpan | undefined {
  const intervals = presence.get(node)
  if (intervals === undefined) return undefined
  // A large table calls this 50,000 times per frame, and `findLast` is several times slower than a loop.
  for (let index = intervals.length - 1; index >= 0; index--) {
    const interval = intervals[index] as PresenceSpan
    if (isOpenAt(interval, at)) return interval
  }
  return undefined
}

export function healthAt({ health }: Propagation, node: string, at: number): NodeHealth {
  return health.get(node)?.findLast((entry) => entry.at <= at)?.state ?? 'up'
}

/** The values written or observed by time `at`. */
export function valuesAt({ values }: Propagation, at: number): PropagatedValue[] {
  return values.filter(({ written, presence }) => (written?.at ?? firstSeen(presence)) <= at)
}

/** When a client wrote the value or a node stored it, whichever came first. */
export function getFirstAppearance({ written, presence }: PropagatedValue): number {
  return Math.min(written?.at ?? Infinity, firstSeen(presence))
}

/** Nodes are in the order of their first arrival. */
function firstSeen(presence: Map<string, PresenceSpan[]>): number {
  return presence.values().next().value?.[0]?.from ?? Infinity
}

/** The last time, up to `at`, that a client wrote the value or a node stored or dropped it. */
export function getLastChange({ written, presence }: PropagatedValue, at: number): number {
  let last = written && written.at <= at ? written.at : 0
  for (const intervals of presence.values())
    for (const { from, to } of intervals) if (from <= at) last = Math.max(last, to <= at ? to : from)
  return last
}

/** The nodes that have the value at time `at`. */
export function listHolders(value: PropagatedValue, at: number): string[] {
  return [...value.presence.keys()].filter((node) => presenceAt(value, node, at))
}

/** Every count of nodes on a screen is out of these. */
export function listRunningNodes(propagation: Propagation, at: number): string[] {
  return propagation.nodes.filter((node) => healthAt(propagation, node, at) !== 'down')
}

/** When the first node stored the value. */
export function getOriginTime({ presence, written }: PropagatedValue): number {
  const [intervals] = presence.values()
  return intervals?.[0]?.from ?? written?.at ?? 0
}

/** The event in which a node last stopped having a value, up to time `at`. */
export function findRemoval(
  { presence }: PropagatedValue,
  node: string,
  at: number,
): PresenceSpan['endEvent'] {
  return presence.get(node)?.findLast(({ to }) => to <= at)?.endEvent
}

/** The value to look for in message bodies. For a store entry, that's the stored value rather than its ID. */
export function toPayloadValue({ value, record }: Pick<PropagatedValue, 'value' | 'record'>): Value {
  const stored = record?.value
  return typeof stored === 'string' || typeof stored === 'number' ? stored : value
}
