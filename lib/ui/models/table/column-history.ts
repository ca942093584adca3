import { getMemberHistory } from '../../../grading/checks/membership.ts'
import type { Tone } from '../../format/paint.ts'
import { truncateStart } from '../../format/text.ts'
import { findRemoval, getOriginTime } from '../cluster/delivery.ts'
import type { NetworkView } from '../cluster/network-view.ts'
import {
  formatStored,
  listHolders,
  listRunningNodes,
  type PropagatedValue,
  presenceAt,
  removesElement,
} from '../cluster/propagation.ts'
import { carriesValue, listInbound, supportsRemoval } from '../cluster/traffic.ts'
import { formatDecidingFields, orderWrites } from '../cluster/write-order.ts'
import { reasonLabels } from '../report/state-comparison.ts'
import type { ColumnEvent } from './table-model.ts'

/** Leaves room for the fields that follow a value. */
const maxStoredWidth = 20

type Moment = Pick<ColumnEvent, 'at' | 'eventId'>

function createEvent(when: Moment, tone: Tone, label: string, ...details: string[]): ColumnEvent {
  return { at: when.at, eventId: when.eventId, tone, label, details }
}

/** The events that have happened by time `at`, oldest first. */
export function listEventsUntil(events: ColumnEvent[], at: number): ColumnEvent[] {
  return events.filter((event) => event.at <= at).sort(compareMoments)
}

const compareMoments = (a: Moment, b: Moment) => a.at - b.at || (a.eventId ?? 0) - (b.eventId ?? 0)

export function listPartitionEvents({ partitions }: NetworkView): ColumnEvent[] {
  return partitions.flatMap(({ name, from, to }) => [
    createEvent({ at: from }, 'warn', 'partition', `"${name}" began`),
    createEvent({ at: to }, 'warn', 'partition', `"${name}" healed`),
  ])
}

/** The value's arrivals and removals, the faults, and the last dropped attempt for each node that lacks the value. */
export function listValueEvents(network: NetworkView, value: PropagatedValue, at: number): ColumnEvent[] {
  const changes = [...value.presence].flatMap(([node, intervals]) =>
    intervals.flatMap(({ from, to, startId, endId, hops, source }) => {
      const start = { at: from, eventId: startId }
      const arrival =
        hops === 0
          ? createEvent(start, 'accent', 'written', `to ${node} by ${source ?? node}`)
          : createEvent(start, 'accent', 'delivered', `from ${source} to ${node}`)
      const removal = to <= at && findRemoval(network, value, node, to)
      if (!removal) return arrival
      return [arrival, createEvent({ at: to, eventId: endId }, 'warn', removal.state, `by ${node}`)]
    }),
  )
  // State is observed after a handler's sends, but a node stores a value before it forwards it. So drops go last.
  const drops = network.propagation.nodes.flatMap((node) => {
    if (value.presence.get(node)?.some(({ from }) => from <= at)) return []
    const dropped = listInbound(network, node, at, value.written?.at).findLast(
      (message) => message.drops.length > 0 && carriesValue(network, message, value),
    )
    return (
      dropped?.drops.map((drop) =>
        createEvent(
          { at: drop.at, eventId: Number.MAX_SAFE_INTEGER },
          'bad',
          'dropped',
          `from ${dropped.event.src} to ${node} (the latest drop)`,
        ),
      ) ?? []
    )
  })
  const faults = [...network.propagation.health].flatMap(([node, changes]) =>
    changes.map((change) => createEvent(change, change.state === 'up' ? 'good' : 'bad', change.state, node)),
  )
  // A request that changed nothing may be the bug.
  const requests = (supportsRemoval(network) ? network.index.operations : []).flatMap(
    ({ request, reply, client, node, sent }) => {
      const { at, id } = sent.deliveries[0] ?? sent.event
      const isRemoval = removesElement(request, value)
      const isIgnoredAdd =
        request.type === 'add' &&
        request.element === value.value &&
        !value.presence.get(node)?.some(({ source }) => source === client)
      if (!isRemoval && !isIgnoredAdd) return []
      const contents = request.type === 'merge' ? ', with its tombstone' : ''
      const outcome = reply?.body.type === 'error' && reply.at === at ? ', and rejected' : ''
      return createEvent(
        { at, eventId: id },
        'accent',
        request.type,
        `sent to ${node} by ${client}${contents}${outcome}`,
      )
    },
  )
  return [...listPartitionEvents(network), ...faults, ...requests, ...changes, ...drops]
}

/** Writes of equal values share one entry, so there can be several. */
export function listWrites(network: NetworkView, write: PropagatedValue, at: number): ColumnEvent[] {
  const { values } = network.propagation
  const { written, record, presence } = write
  const stored = truncateStart(formatStored(write), maxStoredWidth, '...')
  const details = [stored, written ? `via ${written.node}` : '', formatDecidingFields(network, write)]
  const [intervals] = presence.values()
  const origin = { at: getOriginTime(write), eventId: intervals?.[0]?.startId ?? written?.eventId }
  if (presence.size === 0) {
    // Only a check can tell whether discarding a write was a bug, so this never reads as an error.
    const held = values.findLast(
      (other) => other.record?.key === record?.key && presenceAt(other, written?.node ?? '', origin.at),
    )
    const order = held && orderWrites(network, write, held)
    return [createEvent(origin, 'quiet', 'not stored', ...details, order ? reasonLabels[order] : '')]
  }
  const holders = listHolders(write, at).length
  const reach =
    holders > 0 ? `now held by ${holders}/${listRunningNodes(network.propagation, at).length}` : ''
  const repeats = [...presence].flatMap(([node, own]) =>
    own
      .filter(({ hops, startId }) => hops === 0 && startId !== origin.eventId)
      .map(({ from, startId }) =>
        createEvent({ at: from, eventId: startId }, 'accent', 'written', stored, `via ${node}`),
      ),
  )
  return [createEvent(origin, 'accent', 'written', ...details, reach), ...repeats]
}

/** The write's latest removal from the selected node, and that of its last copy. */
export function listOverwrites(
  network: NetworkView,
  write: PropagatedValue,
  at: number,
  selectedNode: string | undefined,
): ColumnEvent[] {
  const removals = network.propagation.nodes
    .flatMap((node) => {
      const removal = findRemoval(network, write, node, at)
      return removal ? { ...removal, node } : []
    })
    .sort(compareMoments)
  const last = listHolders(write, at).length === 0 ? removals.at(-1) : undefined
  return removals
    .filter((removal) => removal === last || removal.node === selectedNode)
    .map((removal) => {
      const note = removal === last && write.presence.size > 1 ? 'the last copy' : ''
      const details = [
        truncateStart(formatStored(write), maxStoredWidth, '...'),
        `at ${removal.node}`,
        '',
        note,
      ]
      return removal.isCrash
        ? createEvent(removal, 'warn', 'lost in a crash', ...details)
        : createEvent(removal, 'quiet', 'overwritten', ...details)
    })
}

/** The member's faults, and the first time that any node saw each state of each incarnation. */
export function listMemberEvents(network: NetworkView, member: string): ColumnEvent[] {
  const events = (network.propagation.health.get(member) ?? []).map(({ at, state }) =>
    createEvent(
      { at },
      state === 'up' ? 'good' : 'bad',
      state,
      state === 'up' ? `${member} runs again` : `${member} stops responding`,
    ),
  )
  const seen = new Set<string>()
  for (const { at, observer, state, incarnation } of getMemberHistory(network, member)) {
    if (seen.has(`${state} ${incarnation}`)) continue
    seen.add(`${state} ${incarnation}`)
    const detail = `first at ${observer}, with incarnation ${incarnation}`
    if (state === 'suspect') events.push(createEvent({ at }, 'warn', 'suspected', detail))
    else if (state !== 'alive') events.push(createEvent({ at }, 'bad', 'removed', detail))
    else if (incarnation > 0)
      events.push(
        createEvent({ at }, 'good', seen.has(`suspect ${incarnation - 1}`) ? 'refuted' : 'alive', detail),
      )
  }
  return events
}
