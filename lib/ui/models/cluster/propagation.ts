import { formatValue } from '../../../common/format.ts'
import type { Body, Value } from '../../../simulator/protocol/message.ts'
import type { ReplicaRecord } from '../../../simulator/trace/event.ts'
import { sanitize } from '../../format/text.ts'

/** Which nodes had which values over the course of a run. Times are simulated ms, in ascending order. */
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
  presence: Map<string, PresenceInterval[]>
}

/** An interval during which a node had a value. `to` is Infinity if it never dropped the value. */
export type PresenceInterval = {
  from: number
  to: number
  /** Node-to-node hops from the origin. */
  hops: number
  /** The events at `from` and `to`, which order the changes of one instant. */
  startId: number
  endId?: number
  /** The sending node or client, if a message delivered the value. */
  source?: string
}

/** `missing` is a value that `node` should have by `at`, and `unexpected` is a set element that it shouldn't have. */
export type ValueFailure = {
  at: number
  node: string
  missing: PropagatedValue | undefined
  unexpected?: PropagatedValue | undefined
}

export function formatValueLabel({ value, record }: PropagatedValue): string {
  if (record === undefined) return sanitize(formatValue(value))
  return sanitize(record.key === '' ? `""${value}` : String(value))
}

export const formatStored = ({ record }: PropagatedValue) => sanitize(JSON.stringify(record?.value ?? null))

/** Graders also test keys such as "" and "__proto__", which make poor examples. */
export function hasUnusualKey({ record }: PropagatedValue): boolean {
  return typeof record?.key === 'string' && !/^[a-z]/i.test(record.key)
}

export function presenceAt(
  { presence }: PropagatedValue,
  node: string,
  at: number,
): PresenceInterval | undefined {
  const intervals = presence.get(node)
  if (intervals === undefined) return undefined
  // A large table calls this 50,000 times per frame, and `findLast` is several times slower than a loop.
  for (let index = intervals.length - 1; index >= 0; index--) {
    const interval = intervals[index] as PresenceInterval
    if (interval.from <= at && at < interval.to) return interval
  }
  return undefined
}

export function hasDroppedValue({ presence }: PropagatedValue, node: string, at: number): boolean {
  const last = presence.get(node)?.findLast(({ from }) => from <= at)
  return last !== undefined && last.to <= at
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

function firstSeen(presence: Map<string, PresenceInterval[]>): number {
  return Math.min(...[...presence.values()].map(([first]) => first?.from ?? Number.POSITIVE_INFINITY))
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

/** A client removes an element with `remove`, or by merging a tombstone for it. */
export function removesElement(request: Body, { value }: PropagatedValue): boolean {
  const elements = request.type === 'remove' ? [request.element] : request.remove_set
  return Array.isArray(elements) && elements.includes(value)
}
