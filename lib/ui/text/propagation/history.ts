import { getMemberHistory } from '../../../grading/checks/membership.ts'
import { reasonLabels } from '../explanation/comparison.ts'
import type { NetworkView } from '../network/network.ts'
import type { Tone } from '../paint.ts'
import type { Canvas } from '../render-options.ts'
import { formatExactTime } from '../space-time/row.ts'
import { formatTable } from '../table.ts'
import { sanitize, truncate, truncateStart } from '../text.ts'
import { findRemoval, getOriginTime } from './describe.ts'
import { formatStored, listHolders, type PropagatedValue, presenceAt } from './propagation.ts'
import { carriesValue, listInbound, removesElement, supportsRemoval } from './traffic.ts'
import { formatDecidingFields, orderWrites } from './write-order.ts'

/** An event in the history of the selected column. The tone applies to its label. */
export type ColumnEvent = { at: number; label: string; tone: Tone; details: string[] }

/** Leaves room for the fields that follow a value. */
const maxStoredWidth = 13

/** A title and the latest events that fit. */
export function renderHistory(
  subject: string,
  events: ColumnEvent[],
  canvas: Canvas,
  failure?: { at: number; check: string },
): string[] {
  const { width, height, paint, symbols } = canvas
  if (height < 2 || events.length === 0) return []
  const verdict = failure
    ? [
        paint(
          'bad',
          `${formatExactTime(failure.at).padStart(8)}  ${symbols.failed} ${sanitize(failure.check)}`,
        ),
      ]
    : []
  const rows = events
    .slice(1 + verdict.length - height)
    .map(({ at, label, tone, details }) => [formatExactTime(at).padStart(8), paint(tone, label), ...details])
  const columns = Array.from({ length: Math.max(0, ...rows.map(({ length }) => length)) }, () => ({
    heading: '',
  }))
  const laterCount = events
    .slice(events.length - rows.length)
    .filter(({ at }) => failure && at > failure.at).length
  const count = rows.length < events.length ? ` (${events.length - rows.length} earlier hidden)` : ''
  return [
    ...(rows.length + verdict.length + 1 < height ? [''] : []),
    paint('strong', `History of ${subject}`) + count,
    ...formatTable({ columns, rows }, canvas)
      .slice(1)
      .toSpliced(rows.length - laterCount, 0, ...verdict),
  ].map((line) => truncate(line.trimEnd(), width, symbols.ellipsis))
}

function createEvent(at: number, tone: Tone, label: string, ...details: string[]): ColumnEvent {
  return { at, tone, label, details }
}

/** The events that have happened by time `at`, oldest first. */
export function listEventsUntil(events: ColumnEvent[], at: number): ColumnEvent[] {
  return events.filter((event) => event.at <= at).sort((a, b) => a.at - b.at)
}

/** The value's arrivals and removals, the faults, and the last dropped attempt for each node that lacks the value. */
export function listValueEvents(network: NetworkView, value: PropagatedValue, at: number): ColumnEvent[] {
  const partitions = network.partitions.flatMap(({ name, from, to }) => [
    createEvent(from, 'warn', 'partition', `"${name}" began`),
    createEvent(to, 'warn', 'partition', `"${name}" healed`),
  ])
  // Events that share a time stay in this order: a node stores a value before it forwards it.
  const changes = [...value.presence].flatMap(([node, intervals]) =>
    intervals.flatMap(({ from, to, hops, source }) => {
      const arrival =
        hops === 0
          ? createEvent(from, 'accent', 'written', `to ${node} by ${source ?? node}`)
          : createEvent(from, 'good', 'delivered', `from ${source} to ${node}`)
      const removal = to <= at && findRemoval(network, value, node, to)
      return removal ? [arrival, createEvent(to, 'warn', removal.state, `by ${node}`)] : arrival
    }),
  )
  const drops = network.propagation.nodes.flatMap((node) => {
    if (value.presence.get(node)?.some(({ from }) => from <= at)) return []
    const dropped = listInbound(network, node, at, value.written?.at).findLast(
      (message) => message.drops.length > 0 && carriesValue(network, message, value),
    )
    return (
      dropped?.drops.map((drop) =>
        createEvent(drop.at, 'bad', 'dropped', `from ${dropped.event.src} to ${node}, the latest drop`),
      ) ?? []
    )
  })
  const faults = [...network.propagation.health].flatMap(([node, changes]) =>
    changes.map((change) =>
      createEvent(change.at, change.state === 'up' ? 'good' : 'bad', change.state, node),
    ),
  )
  // A request that changed nothing may be the bug.
  const requests = (supportsRemoval(network) ? network.index.operations : []).flatMap(
    ({ request, client, node, invokedAt }) => {
      const isRemoval = removesElement(request, value)
      const isIgnoredAdd =
        request.type === 'add' &&
        request.element === value.value &&
        !value.presence.get(node)?.some(({ source }) => source === client)
      if (!isRemoval && !isIgnoredAdd) return []
      return createEvent(invokedAt, 'accent', isRemoval ? 'remove' : 'add', `sent to ${node} by ${client}`)
    },
  )
  return [...partitions, ...faults, ...requests, ...changes, ...drops]
}

/** Writes of equal values share one entry, so there can be several. */
export function listWrites(network: NetworkView, write: PropagatedValue, at: number): ColumnEvent[] {
  const { nodes, values } = network.propagation
  const { written, record, presence } = write
  const stored = truncateStart(formatStored(write), maxStoredWidth, '...')
  const details = [stored, written ? `via ${written.node}` : '', formatDecidingFields(network, write)]
  const time = getOriginTime(write)
  if (presence.size === 0) {
    // Only a check can tell whether discarding a write was a bug, so this never reads as an error.
    const held = values.findLast(
      (other) => other.record?.key === record?.key && presenceAt(other, written?.node ?? '', time),
    )
    const order = held && orderWrites(network, write, held)
    return [createEvent(time, 'quiet', 'not stored', ...details, order ? reasonLabels[order] : '')]
  }
  const holders = listHolders(write, at).length
  const reach = holders > 0 ? `now held by ${holders}/${nodes.length}` : ''
  const repeats = [...presence]
    .flatMap(([node, intervals]) =>
      intervals.filter(({ hops }) => hops === 0).map(({ from }) => ({ node, from })),
    )
    .slice(1)
    .map(({ node, from }) => createEvent(from, 'accent', 'written', stored, `via ${node}`))
  return [createEvent(time, 'accent', 'written', ...details, reach), ...repeats]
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
    .sort((a, b) => a.at - b.at)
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
        ? createEvent(removal.at, 'warn', 'lost in a crash', ...details)
        : createEvent(removal.at, 'quiet', 'overwritten', ...details)
    })
}

/** The member's faults, and the first time that any node saw each state of each incarnation. */
export function listMemberEvents(network: NetworkView, member: string): ColumnEvent[] {
  const events = (network.propagation.health.get(member) ?? []).map(({ at, state }) =>
    createEvent(
      at,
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
    if (state === 'suspect') events.push(createEvent(at, 'warn', 'suspected', detail))
    else if (state !== 'alive') events.push(createEvent(at, 'bad', 'removed', detail))
    else if (incarnation > 0)
      events.push(
        createEvent(at, 'good', seen.has(`suspect ${incarnation - 1}`) ? 'refuted' : 'alive', detail),
      )
  }
  return events
}
