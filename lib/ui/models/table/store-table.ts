import { measureWidth, pluralize, sanitize, truncateStart } from '../../format/text.ts'
import { describeDelivery, getOriginTime } from '../cluster/delivery.ts'
import type { NetworkView } from '../cluster/network-view.ts'
import {
  formatStored,
  formatValueLabel,
  hasUnusualKey,
  listHolders,
  listRunningNodes,
  type PropagatedValue,
  presenceAt,
} from '../cluster/propagation.ts'
import { formatDecidingFields, isLoss, listRivals, orderWrites } from '../cluster/write-order.ts'
import { listOverwrites, listWrites } from './column-history.ts'
import { describeLostWrite, findLostWrite } from './lost-write.ts'
import type { PropagationCell, PropagationModel, TableCursor } from './table-model.ts'

const maxValueWidth = 13
const maxSiblingsWidth = 18

/** For key-value stores: one column per key. A cell is up to date if it has every write that no other one beats. */
export function buildStoreModel(
  network: NetworkView,
  { at, node: selectedNode, value: selected, failure }: TableCursor,
): PropagationModel {
  const { values } = network.propagation
  const nodes = listRunningNodes(network.propagation, at)
  const { observe } = network.trace.plan
  const hasSiblings = observe !== undefined && 'each' in observe
  const ordered = values.toSorted((a, b) => Number(hasUnusualKey(a)) - Number(hasUnusualKey(b)))
  const keys = [...new Set(ordered.map(getKey))].map((key) => {
    const writes = values
      .filter((write) => getKey(write) === key)
      .sort((a, b) => getOriginTime(a) - getOriginTime(b))
    const current = writes.filter((write) => listHolders(write, at).length > 0)
    const winners = current.filter(
      (write) => !current.some((other) => isLoss(orderWrites(network, write, other))),
    )
    // If the replies don't reveal the order, the write that the network follows, or else the last one, stands in.
    const latest = winners.find((write) => write === selected) ?? winners.at(-1)
    const holders = latest ? listHolders(latest, at) : []
    const siblings = winners.filter(
      (write) =>
        holders.some((node) => presenceAt(write, node, at)) ||
        (latest && orderWrites(network, write, latest) === 'concurrent'),
    )
    // A graded run has a check to say which write was lost.
    const discarded = network.isLive ? findLostWrite(network, writes, at) : undefined
    return { key, writes, current, latest, siblings, discarded }
  })
  const lost = failure?.missing
  // Writes of equal values share one entry, so the failing node can appear to hold the write that it lost.
  const holdsEqualWrite = (node: string) =>
    lost && node === failure.node && presenceAt(lost, node, failure.at)
  const lacksLostWrite = (node: string) => lost && (holdsEqualWrite(node) || !presenceAt(lost, node, at))
  const formatMissingWrite = (node: string) =>
    lost
      ? `lacks ${holdsEqualWrite(node) ? 'another ' : ''}${truncateStart(formatStored(lost), maxValueWidth, '...')}`
      : ''
  const formatVersion = (write: PropagatedValue) =>
    `${formatStored(write)} ${formatDecidingFields(network, write)}`.trimEnd()
  const areSiblings = (held: PropagatedValue[]) =>
    held.length > 1 && held.every((a) => held.every((b) => !isLoss(orderWrites(network, a, b))))
  const isConcurrentWith = (held: PropagatedValue[], other: PropagatedValue) =>
    held.length > 0 && held.every((write) => orderWrites(network, write, other) === 'concurrent')
  const listHeld = (node: string, column: number) =>
    keys[column]?.current.filter((write) => presenceAt(write, node, at)) ?? []

  const holdsSameWrites = (a: string, b: string) =>
    values.every(
      (write) =>
        write.record?.key !== lost?.record?.key || !presenceAt(write, a, at) === !presenceAt(write, b, at),
    )
  /** Besides the failing node, this counts those in its state, and those that never store the write or a better one. */
  const missesLostWrite = (node: string) =>
    lost !== undefined &&
    lacksLostWrite(node) &&
    (holdsSameWrites(node, failure?.node ?? '') ||
      [lost, ...listRivals(network, lost)].every(({ presence }) => !presence.has(node)))

  function findMissing(node: string, column: number): PropagatedValue | undefined {
    const { siblings = [], writes = [] } = keys[column] ?? {}
    // Replica state alone can't tell a lost write from an overwritten one, but the failed check can.
    if (lost && writes.includes(lost) && missesLostWrite(node)) return lost
    return siblings.findLast((write) => !presenceAt(write, node, at))
  }

  const isUpToDate = (node: string, column: number) =>
    keys[column]?.latest !== undefined && !findMissing(node, column)

  function getCell(node: string, column: number): PropagationCell {
    const held = listHeld(node, column)
    const missing = findMissing(node, column)
    const isMissing = missing === lost && missesLostWrite(node)
    // Next to the "missing" glyph, the value that the node holds would read as the missing one.
    if (isMissing)
      return { state: 'missing', text: formatMissingWrite(node), shortText: formatMissingWrite(node) }
    const discarded = keys[column]?.discarded
    if (discarded?.written?.node === node)
      return { state: 'missing', text: formatLoss(discarded), shortText: formatLoss(discarded) }
    if (held.length === 0) return { state: 'absent' }
    const intervals = held.flatMap((write) => presenceAt(write, node, at) ?? [])
    const text = held.map(formatStored).join(' | ')
    const cell = { text, shortText: text, changedAt: Math.max(...intervals.map(({ from }) => from)) }
    if (missing) return { ...cell, state: isConcurrentWith(held, missing) ? 'concurrent' : 'differs' }
    if (held.length > 1) return { ...cell, state: areSiblings(held) ? 'siblings' : 'differs' }
    return { ...cell, state: intervals[0]?.hops === 0 ? 'origin' : 'present' }
  }

  function describeCell(node: string, column: number, arrow: string): string {
    const held = listHeld(node, column)
    const latest = keys[column]?.latest
    const discarded = keys[column]?.discarded
    if (discarded) return `${describeLostWrite(network, discarded, latest, at)}.`
    if (latest === undefined) return 'no node has a value.'
    const missing = findMissing(node, column)
    if (lost && missing === lost && holdsEqualWrite(node))
      return `${held.map(formatStored).join(', ')}. It lost another write of the same value, ${formatStored(lost)}.`
    const delivery = describeDelivery(network, missing ?? latest, { node, at, arrow })
    if (held.length === 1 && !missing) return `${formatVersion(latest)}, ${delivery}`
    const contents = `${areSiblings(held) ? 'siblings ' : ''}${held.map(formatVersion).join(', ') || 'no value'}`
    if (!missing) return `${contents}. ${formatStored(latest)}: ${delivery}`
    const noun = isConcurrentWith(held, missing) ? 'the concurrent ' : ''
    return `${contents}. It lacks ${noun}${formatVersion(missing)}: ${delivery}`
  }

  const written = keys.filter(({ latest }) => latest)
  const agreed = written.filter(({ current }) =>
    current.every((write) => new Set(nodes.map((node) => !presenceAt(write, node, at))).size === 1),
  )

  function summarize(): string {
    const losses = keys.flatMap(({ discarded }) => discarded ?? [])
    if (losses.length > 0)
      return `Lost ${losses.length === 1 ? 'write' : 'writes'}: ${losses.map(formatValueLabel).join(', ')}`
    if (selected?.presence.size === 0 && selected === lost)
      return `No node stored the write of ${formatStored(selected)}`
    const lacking = nodes.filter(lacksLostWrite).length
    if (lost && lacking > 0)
      return `${formatStored(lost)} is missing from ${lacking} of ${pluralize(nodes.length, 'node')}`
    if (written.length === 0) return 'No keys written yet'
    const count = pluralize(written.length, 'key')
    return network.propagation.nodes.length === 1
      ? `${network.propagation.nodes[0]} holds ${count}`
      : `All nodes agree on ${agreed.length} of ${count}`
  }

  return {
    noun: 'key',
    columns: keys.map(({ key, writes, discarded }) => {
      const widest = Math.min(
        maxValueWidth,
        Math.max(...writes.map((write) => measureWidth(formatStored(write)))),
      )
      const heldWidth = hasSiblings ? Math.min(maxSiblingsWidth, writes.length * (widest + 3) - 3) : widest
      const missingWidth = lost && writes.includes(lost) ? measureWidth(formatMissingWrite(failure.node)) : 0
      const width = Math.max(heldWidth, missingWidth, discarded ? measureWidth(formatLoss(discarded)) : 0)
      return { label: sanitize(JSON.stringify(key)), textWidth: width, shortTextWidth: width }
    }),
    focusColumn: Math.max(
      0,
      keys.findIndex(({ key }) => selected && key === getKey(selected)),
    ),
    summary: summarize(),
    caption: 'keys, and the value that each node holds',
    listEvents: (column) =>
      keys[column]?.writes.flatMap((write) => [
        ...listWrites(network, write, at),
        ...listOverwrites(network, write, at, selectedNode),
      ]) ?? [],
    totals: { row: 'in sync', column: 'synced', outOf: written.length },
    isUpToDate,
    getCell,
    describeCell,
  }
}

const getKey = ({ record }: PropagatedValue) => String(record?.key)

const formatLoss = (write: PropagatedValue) =>
  `lost ${truncateStart(formatStored(write), maxValueWidth, '...')}`
