import type { IndexedTrace } from '../../rules/checks/memoize-per-run.ts'
import { type Body, isClient, isRecord, type Json, type Value } from '../../simulator/protocol/message.ts'
import type { EventOf, TraceEvent } from '../../simulator/trace/event.ts'
import type { TraceFold } from '../../simulator/trace/incremental.ts'
import type { KeyObserverConfig } from '../../simulator/trace/plan.ts'
import type { ValueReplicas } from '../../simulator/trace/replica-state.ts'
import type { Trace } from '../../simulator/trace/trace.ts'
import { formatStoreEntry } from '../../simulator/trace/writes.ts'
import type { NodeHealth, PropagatedValue, Propagation } from './propagation.ts'

/** Adds what the index's replica state lacks: who wrote each value, the nodes' health, and the times of all changes. */
export function foldPropagation({ index }: IndexedTrace): TraceFold<Propagation> {
  const tracked = new Map<Value, PropagatedValue>()
  const changeTimes: number[] = []
  const recordChange = (at: number) => {
    if (at !== changeTimes.at(-1)) changeTimes.push(at)
  }
  const health: Propagation['health'] = new Map()
  const track = ({ value, record }: ValueRef): PropagatedValue => {
    return tracked.getOrInsertComputed(value, () => ({ value, record, presence: new Map() }))
  }
  const recordHealth = (node: string, at: number, state: NodeHealth) => {
    health.set(node, [...(health.get(node) ?? []), { at, state }])
    recordChange(at)
  }

  function append(event: TraceEvent, { plan }: Trace): void {
    const { at } = event
    switch (event.kind) {
      case 'send':
        for (const value of findWrittenValues(event, plan)) {
          track(value).written ??= { at, node: event.dest, client: event.src, eventId: event.id }
          recordChange(at)
        }
        break
      case 'learn':
        track(event).presence = (index.replicaState.get(event.value) as ValueReplicas).presence
        recordChange(at)
        break
      case 'crash':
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
      case 'forget':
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
  if (observe !== undefined && 'keys' in observe) return findWrittenEntries(body, observe)
  return Object.keys(fields)
    .filter((field) => fields[field] === 'value')
    .map((field) => body[field.replace(/\?$/, '')])
    .filter((value) => typeof value === 'number' || typeof value === 'string')
    .map((value) => ({ value }))
}

type ValueRef = Pick<PropagatedValue, 'value' | 'record'>

/** The entries of a write or merge request, with the IDs that the observer gives them. */
function findWrittenEntries(
  { key, value, entries }: Body,
  { keys, addsWrittenKeys }: KeyObserverConfig,
): ValueRef[] {
  const pairs: [Json | undefined, Json | undefined][] = isRecord(entries)
    ? Object.entries(entries).map(([name, entry]) => [name, isRecord(entry) ? entry.value : undefined])
    : [[key, value]]
  return pairs.flatMap(([name, stored]) =>
    stored === undefined || typeof name !== 'string' || !(addsWrittenKeys || keys.includes(name))
      ? []
      : [{ value: formatStoreEntry(name, stored), record: { key: name, value: stored } }],
  )
}
