import { groupBy, maxBy, sum } from '../../../common/collections.ts'
import { memoizePerRun } from '../../../grading/checks/memoize-per-run.ts'
import { measureWidth, pluralize, sanitize, truncateStart } from '../../format/text.ts'
import { describeDelivery, getOriginTime } from '../cluster/delivery.ts'
import type { NetworkView } from '../cluster/network-view.ts'
import {
  formatStored,
  formatValueLabel,
  hasUnusualKey,
  type PropagatedValue,
  presenceAt,
} from '../cluster/propagation.ts'
import { formatDecidingFields } from '../cluster/write-order.ts'
import { listOverwrites, listWrites } from './column-history.ts'
import { judgeKey, type KeyReplica } from './key-marks.ts'
import { describeLostWrite, findLostWrite } from './lost-write.ts'
import type { MarkedColumn, PropagationCell, ReplicaTable, TableCursor } from './table-model.ts'

const maxValueWidth = 13
const maxCellWidth = 24

/** For key-value stores: one column per key. A cell is correct if it has exactly the writes that must survive. */
export function buildStoreModel(network: NetworkView, cursor: TableCursor): ReplicaTable {
  const { at, node: selectedNode, value: selected } = cursor
  const { observe } = network.trace.plan
  const hasSiblings = observe !== undefined && 'each' in observe
  const ordered = network.propagation.values.toSorted(
    (a, b) => Number(hasUnusualKey(a)) - Number(hasUnusualKey(b)),
  )
  const keys = [...groupBy(ordered, getKey)].map(([key, writes]) => {
    writes.sort((a, b) => getOriginTime(a) - getOriginTime(b))
    // A graded run has a check to say which write was lost.
    const discarded = network.isLive ? findLostWrite(network, writes, at) : undefined
    return {
      key,
      label: sanitize(JSON.stringify(key)),
      writes,
      discarded,
      ...judgeKey(network, key, writes, cursor),
    }
  })
  const getColumn = (column: number) => keys[column] as (typeof keys)[number]
  const written = keys.filter(({ writes: [first] }) => getOriginTime(first) <= at)
  const focus = selected
    ? keys.find(({ key }) => key === getKey(selected))
    : maxBy(written, ({ writes }) => Math.max(...writes.map(getOriginTime).filter((time) => time <= at)))

  function formatVersion(write: PropagatedValue): string {
    const fields = formatDecidingFields(network, write)
    return fields === '' ? formatStored(write) : `${formatStored(write)} (written with ${fields})`
  }

  function getCell(node: string, column: number): PropagationCell {
    const { replicas, expected, discarded } = getColumn(column)
    const replica = replicas.get(node)
    if (replica === undefined) return { state: 'down' }
    const { held, error, isUpToDate } = replica
    if (error)
      return { state: error.mark, text: formatError(held, error), shortText: formatError(held, error) }
    if (discarded?.written?.node === node)
      return { state: 'overwritten', text: formatLoss(discarded), shortText: formatLoss(discarded) }
    if (held.length === 0) return { state: 'absent' }
    const intervals = held.flatMap((write) => presenceAt(write, node, at) ?? [])
    const text = held.map(formatStored).join(', ')
    const cell = { text, shortText: text, changedAt: Math.max(...intervals.map(({ from }) => from)) }
    if (!isUpToDate)
      return {
        ...cell,
        state: held.every((write) => expected.entries.includes(write)) ? 'concurrent' : 'stale',
      }
    if (held.length > 1) return { ...cell, isCorrect: true, state: 'siblings' }
    return { ...cell, isCorrect: true, state: intervals[0]?.hops === 0 ? 'origin' : 'present' }
  }

  function describeCell(node: string, column: number, arrow: string): string {
    const { replicas, discarded, expected } = getColumn(column)
    const replica = replicas.get(node)
    if (replica === undefined) return `${node} is down.`
    const { held, lacking, error } = replica
    if (discarded && !error) return `${describeLostWrite(network, discarded, held.at(-1), at)}.`
    const contents = held.map(formatVersion).join(', ') || 'no value'
    if (error?.mark === 'lost' && held.includes(error.entry))
      return `${contents}. It lost another write of the same value, ${formatStored(error.entry)}.`
    const describe = (write: PropagatedValue) => describeDelivery(network, write, { node, at, arrow })
    const missing = lacking.find((write) => write === error?.entry) ?? lacking.at(-1)
    const isConcurrent = held.length > 0 && held.every((write) => expected.entries.includes(write))
    if (missing)
      return `${contents}. It lacks ${isConcurrent ? 'the concurrent ' : ''}${formatVersion(missing)}: ${describe(missing)}`
    const shown = held.find((write) => write === selected) ?? held.at(-1)
    if (shown === undefined) return 'no value.'
    if (held.length === 1) return `${contents}. ${describe(shown)}`
    return `${isConcurrent ? 'siblings ' : ''}${contents}. ${formatStored(shown)}: ${describe(shown)}`
  }

  function describeMark({ column, mark, nodes }: MarkedColumn, where: string): string {
    const { replicas, label } = getColumn(column)
    const [entry, ...others] = new Set(nodes.flatMap((node) => replicas.get(node)?.error?.entry ?? []))
    const subject = entry && others.length === 0 ? `${label} = ${formatShort(entry)}` : `A write to ${label}`
    if (mark === 'diverged') return `Nodes picked different winners for ${label}`
    if (mark === 'wrong' && others.length > 0) return `The replicas of ${label} didn't converge on ${where}`
    return `${subject} ${mark === 'lost' || mark === 'resurrected' ? 'was' : 'is'} ${mark} on ${where}`
  }

  function summarize(): string {
    const losses = keys.flatMap(({ discarded }) => discarded ?? [])
    if (losses.length > 0)
      return `Lost ${losses.length === 1 ? 'write' : 'writes'}: ${losses.map(formatValueLabel).join(', ')}`
    if (written.length === 0) return 'No keys written yet'
    const accepted = written.filter(({ expected }) => expected.entries.length > 0)
    if (accepted.length === 0) return 'No write was accepted'
    const correct = accepted.filter(
      ({ replicas }) => replicas.size > 0 && [...replicas.values()].every(({ isUpToDate }) => isUpToDate),
    )
    const count = `${correct.length} of ${pluralize(accepted.length, 'key')}`
    return correct.length < accepted.length
      ? `${count} converged so far`
      : `${count} as expected on every node`
  }

  return {
    noun: 'key',
    columns: keys.map(({ key, label, writes, discarded }) => {
      const cache = getWidthCache(network)
      const heldWidth = cache.get(key) ?? Math.min(maxCellWidth, measureWidestReplica(writes, hasSiblings))
      cache.set(key, heldWidth)
      const width = Math.max(heldWidth, discarded ? measureWidth(formatLoss(discarded)) : 0)
      return { label, textWidth: width, shortTextWidth: width }
    }),
    writtenColumns: written.map((key) => keys.indexOf(key)),
    focusColumn: focus ? keys.indexOf(focus) : 0,
    summary: summarize(),
    listEvents: (column) =>
      keys[column]?.writes.flatMap((write) => [
        ...listWrites(network, write, at),
        ...listOverwrites(network, write, at, selectedNode),
      ]) ?? [],
    totals: { row: 'correct', column: 'correct' },
    describeExpected(column) {
      const { kind, entries } = getColumn(column).expected
      if (kind === 'one-of' && entries.length > 2) return `one of ${entries.length} writes`
      return entries.map(formatStored).join(kind === 'all-of' ? ', ' : ' or ')
    },
    findMark: (node, column) => getColumn(column).replicas.get(node)?.error?.mark,
    describeMark,
    isUpToDate(node, column) {
      const replica = getColumn(column).replicas.get(node)
      return replica?.isUpToDate === true && replica.held.length > 0 && !replica.error
    },
    isUndecided(column) {
      const { expected, replicas } = getColumn(column)
      return expected.kind === 'one-of' && [...replicas.values()].every(({ error }) => !error)
    },
    getCell,
    describeCell,
  }
}

const getKey = ({ record }: PropagatedValue) => String(record?.key)

/** By key. Measuring is quadratic in a key's writes, which is too slow for every frame. */
const getWidthCache = memoizePerRun((_network: NetworkView) => new Map<string, number>())

/** The widest text that any replica of the key has during the run, so that its column keeps its size. */
function measureWidestReplica(writes: PropagatedValue[], hasSiblings: boolean): number {
  const widths = writes.map((write) => measureWidth(formatStored(write)))
  if (!hasSiblings || writes.length === 1) return Math.max(...widths)
  // The expected row may have to list candidates.
  let widest = '1111 or 2222'.length
  for (const [node, intervals] of writes.flatMap(({ presence }) => [...presence])) {
    for (const { from } of intervals) {
      const held = writes.flatMap((write, index) =>
        presenceAt(write, node, from) ? (widths[index] ?? 0) : [],
      )
      widest = Math.max(widest, sum(held) + ', '.length * (held.length - 1))
    }
    if (widest >= maxCellWidth) break
  }
  return widest
}

const formatShort = (write: PropagatedValue) => truncateStart(formatStored(write), maxValueWidth, '...')

const formatLoss = (write: PropagatedValue) => `lost ${formatShort(write)}`

/** The replica's real state, and then what's wrong with it. */
function formatError(held: PropagatedValue[], { mark, entry }: NonNullable<KeyReplica['error']>): string {
  const state = held.map(formatShort).join(', ')
  if (held.length === 0) return `${mark} ${formatShort(entry)}`
  if (mark === 'lost' && held.includes(entry)) return `${state} (lost another ${formatShort(entry)})`
  return held.length === 1 && held[0] === entry
    ? `${state} (${mark})`
    : `${state} (${mark} ${formatShort(entry)})`
}
