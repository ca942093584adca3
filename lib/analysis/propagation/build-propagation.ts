import { type Body, isClient, isRecord, type Json, valueKey } from '../../simulator/protocol/message.ts'
import type { EventOf, TraceEvent } from '../../simulator/trace/event.ts'
import type { TraceFold } from '../../simulator/trace/incremental.ts'
import type { Trace } from '../../simulator/trace/trace.ts'
import { formatStoreEntry } from '../../simulator/trace/writes.ts'
import type { NodeHealth, PresenceInterval, PropagatedValue, Propagation } from './propagation.ts'

export function foldPropagation(): TraceFold<Propagation> {
  const tracked = new Map<string, PropagatedValue>()
  const changeTimes: number[] = []
  const recordChange = (at: number) => {
    if (at !== changeTimes.at(-1)) changeTimes.push(at)
  }
  const health: Propagation['health'] = new Map()
  const track = ({ value, record }: ValueRef): PropagatedValue => {
    const entry = tracked.get(valueKey(value)) ?? { value, record, presence: new Map() }
    tracked.set(valueKey(value), entry)
    return entry
  }
  const recordHealth = (node: string, at: number, state: NodeHealth) => {
    health.set(node, [...(health.get(node) ?? []), { at, state }])
    recordChange(at)
  }

  function append(event: TraceEvent, { plan, events }: Trace): void {
    const { at } = event
    switch (event.kind) {
      case 'send':
        for (const value of findWrittenValues(event, plan)) {
          track(value).written ??= { at, node: event.dest, client: event.src, eventId: event.id }
          recordChange(at)
        }
        break
      case 'learn':
        openInterval(track(event), event, events)
        recordChange(at)
        break
      case 'forget':
        closeInterval(track(event), event)
        recordChange(at)
        break
      case 'crash':
        for (const value of tracked.values()) closeInterval(value, event)
        recordHealth(event.node, at, 'down')
        break
      case 'start':
        if (event.isRestart) recordHealth(event.node, at, 'up')
        break
      case 'pause':
        recordHealth(event.node, at, 'paused')
        break
      case 'resume':
        // A node that crashed while paused stays down.
        if (health.get(event.node)?.at(-1)?.state !== 'down') recordHealth(event.node, at, 'up')
        break
      case 'partition':
      case 'heal':
        recordChange(at)
        break
      default:
    }
  }
  const read = ({ plan, end }: Trace) => ({
    nodes: plan.nodes,
    values: [...tracked.values()].sort((a, b) => Number(!a.written) - Number(!b.written)),
    changeTimes,
    health,
    end: end.at,
  })
  return { append, read }
}

/** The values that a client request writes: entries under observed keys, or the contract's `value` fields. */
function findWrittenValues({ src, body }: EventOf<'send'>, { contract, observe }: Trace['plan']): ValueRef[] {
  const fields = isClient(src) && Object.hasOwn(contract, body.type) ? contract[body.type] : undefined
  if (fields === undefined) return []
  if (observe !== undefined && 'keys' in observe) return findWrittenEntries(body, observe.keys)
  return Object.keys(fields)
    .filter((field) => fields[field] === 'value')
    .map((field) => body[field.replace(/\?$/, '')])
    .filter((value) => typeof value === 'number' || typeof value === 'string')
    .map((value) => ({ value }))
}

type ValueRef = Pick<PropagatedValue, 'value' | 'record'>

/** The entries of a write or merge request, with the IDs that the observer gives them. */
function findWrittenEntries({ key, value, entries }: Body, keys: string[]): ValueRef[] {
  const pairs: [string, Json | undefined][] = isRecord(entries)
    ? Object.entries(entries).map(([name, entry]) => [name, isRecord(entry) ? entry.value : undefined])
    : [[String(key), value]]
  return pairs.flatMap(([name, stored]) =>
    stored === undefined || !keys.includes(name)
      ? []
      : [{ value: formatStoreEntry(name, stored), record: { key: name, value: stored } }],
  )
}

function openInterval({ presence }: PropagatedValue, event: EventOf<'learn'>, events: TraceEvent[]): void {
  const delivery = findCausingDelivery(event, events)
  const learned: PresenceInterval = {
    from: event.at,
    to: Number.POSITIVE_INFINITY,
    startId: event.id,
    hops: countHops(delivery, presence, events),
    ...(delivery && { source: delivery.src }),
  }
  presence.set(event.node, presence.get(event.node)?.concat(learned) ?? [learned])
}

function closeInterval({ presence }: PropagatedValue, { id, node, at }: EventOf<'forget' | 'crash'>): void {
  const last = presence.get(node)?.at(-1)
  if (last && at < last.to) Object.assign(last, { to: at, endId: id })
}

/** Follows the chain of causes, through any timers, back to a delivery. */
function findCausingDelivery({ cause }: TraceEvent, events: TraceEvent[]): EventOf<'deliver'> | undefined {
  let event = events[cause ?? -1]
  while (event && event.kind !== 'deliver') event = events[event.cause ?? -1]
  return event
}

/** The sender's hop count plus one. Walks back through relays that never stored the value. */
function countHops(
  delivery: EventOf<'deliver'> | undefined,
  presence: PropagatedValue['presence'],
  events: TraceEvent[],
): number {
  let hops = 0
  for (let arrival = delivery; arrival && !isClient(arrival.src); ) {
    hops++
    const sent = events[arrival.cause ?? -1]
    const sender = presence.get(arrival.src)?.findLast(({ from }) => from <= (sent?.at ?? 0))
    if (sender !== undefined) return hops + sender.hops
    arrival = sent && findCausingDelivery(sent, events)
  }
  return hops
}
