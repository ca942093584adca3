import { type Body, isClient, type Json, type Value, valueKey } from '../../../simulator/protocol/message.ts'
import type { EventOf, TraceEvent } from '../../../simulator/trace/event.ts'
import type { Trace } from '../../../simulator/trace/trace.ts'
import { formatStoreEntry } from '../../../simulator/trace/writes.ts'
import type { NodeHealth, PresenceInterval, PropagatedValue, Propagation } from './propagation.ts'

export function buildPropagation({ plan, events, end }: Trace): Propagation {
  const tracker = new PresenceTracker(events)
  const changeTimes = new Set<number>()
  const propagation: Propagation = {
    nodes: plan.nodes,
    values: [],
    changeTimes: [],
    hasRemovals: false,
    health: new Map(),
    end: end.at,
  }
  const recordRemovals = (at: number, count: number) => {
    propagation.hasRemovals ||= count > 0
    changeTimes.add(at)
  }
  const recordHealth = (node: string, at: number, state: NodeHealth) => {
    propagation.health.set(node, [...(propagation.health.get(node) ?? []), { at, state }])
    changeTimes.add(at)
  }

  for (const event of events) {
    const { at } = event
    switch (event.kind) {
      case 'send': {
        for (const value of findWrittenValues(event, plan)) {
          tracker.track(value).written ??= { at, node: event.dest, client: event.src }
          changeTimes.add(at)
        }
        break
      }
      case 'learn':
        tracker.learn(event)
        changeTimes.add(at)
        break
      case 'forget':
        recordRemovals(at, tracker.forget(event))
        break
      case 'crash':
        recordRemovals(at, tracker.forgetAll(event.node, at))
        recordHealth(event.node, at, 'down')
        break
      case 'start':
        if (event.again) recordHealth(event.node, at, 'up')
        break
      case 'pause':
        recordHealth(event.node, at, 'paused')
        break
      case 'resume':
        recordHealth(event.node, at, 'up')
        break
      case 'cut':
      case 'heal':
        changeTimes.add(at)
        break
      default:
    }
  }
  const values = [...tracker.values.values()]
  propagation.values = [
    ...values.filter(({ written }) => written),
    ...values.filter(({ written }) => !written),
  ]
  propagation.changeTimes = [...changeTimes].sort((a, b) => a - b)
  return propagation
}

/** The values that a client request writes: entries under observed keys, or the contract's `value` fields. */
function findWrittenValues({ src, body }: EventOf<'send'>, { contract, observe }: Trace['plan']): ValueRef[] {
  const fields = isClient(src) && Object.hasOwn(contract, body.type) ? contract[body.type] : undefined
  if (fields === undefined) return []
  if (observe !== undefined && 'keys' in observe) return findWrittenEntries(body, observe.keys)
  return Object.keys(fields)
    .filter((field) => fields[field] === 'value')
    .map((field) => body[field.replace(/\?$/, '')])
    .filter(isValue)
    .map((value) => ({ value }))
}

type ValueRef = Pick<PropagatedValue, 'value' | 'record'>

/** The entries of a write or merge request, with the IDs that the observer gives them. */
function findWrittenEntries({ key, value, entries }: Body, keys: string[]): ValueRef[] {
  const pairs: [string, Json | undefined][] = isRecord(entries)
    ? Object.keys(entries).map((name) => [name, getEntryValue(entries[name])])
    : [[String(key), value]]
  return pairs.flatMap(([name, stored]) =>
    stored === undefined || !keys.includes(name)
      ? []
      : [{ value: formatStoreEntry(name, stored), record: { key: name, value: stored } }],
  )
}

function getEntryValue(entry: Json | undefined): Json | undefined {
  return isRecord(entry) ? entry.value : undefined
}

export function isRecord(json: Json | undefined): json is { [key: string]: Json } {
  return typeof json === 'object' && json !== null && !Array.isArray(json)
}

function isValue(json: Json | undefined): json is Value {
  return typeof json === 'number' || typeof json === 'string'
}

class PresenceTracker {
  readonly values = new Map<string, PropagatedValue>()
  readonly #events: readonly TraceEvent[]

  constructor(events: readonly TraceEvent[]) {
    this.#events = events
  }

  track({ value, record }: ValueRef): PropagatedValue {
    const key = valueKey(value)
    const tracked = this.values.get(key) ?? { value, record, presence: new Map() }
    this.values.set(key, tracked)
    return tracked
  }

  learn(event: EventOf<'learn'>): void {
    const { presence } = this.track(event)
    const delivery = this.#findCausingDelivery(event)
    const learned: PresenceInterval = {
      from: event.at,
      to: Number.POSITIVE_INFINITY,
      hops: delivery === undefined ? 0 : this.#countHops(delivery, presence),
      ...(delivery && { source: delivery.src }),
    }
    presence.set(event.node, [...(presence.get(event.node) ?? []), learned])
  }

  /** Returns the number of (node, value) pairs removed: 0 or 1. */
  forget(event: EventOf<'forget'>): number {
    return closeInterval(this.track(event).presence.get(event.node), event.at)
  }

  forgetAll(node: string, at: number): number {
    let forgotten = 0
    for (const { presence } of this.values.values()) forgotten += closeInterval(presence.get(node), at)
    return forgotten
  }

  /** Follows the chain of causes, through any timers, back to a delivery. */
  #findCausingDelivery({ cause }: TraceEvent): EventOf<'deliver'> | undefined {
    for (let id = cause; id !== undefined; ) {
      const event: TraceEvent | undefined = this.#events[id]
      if (event?.kind === 'deliver') return event
      id = event?.cause
    }
    return undefined
  }

  /** The sender's hop count plus one. Walks back through relays that never stored the value. */
  #countHops(delivery: EventOf<'deliver'>, presence: Map<string, PresenceInterval[]>): number {
    let hops = 0
    for (let arrival: EventOf<'deliver'> | undefined = delivery; arrival !== undefined; ) {
      if (isClient(arrival.src)) return hops
      hops++
      const sent: TraceEvent | undefined = this.#events[arrival.cause ?? -1]
      const sender = presence.get(arrival.src)?.findLast(({ from }) => from <= (sent?.at ?? 0))
      if (sender !== undefined) return hops + sender.hops
      arrival = sent && this.#findCausingDelivery(sent)
    }
    return hops
  }
}

function closeInterval(intervals: PresenceInterval[] | undefined, at: number): number {
  const last = intervals?.at(-1)
  if (last === undefined || last.to <= at) return 0
  last.to = at
  return 1
}
