import { formatExactTime, formatNumber } from '../../../common/format.ts'
import type { SentMessage } from '../../../simulator/trace/trace-index.ts'
import { pluralize, truncateStart } from '../../format/text.ts'
import { describeDelivery, findRemoval, formatShortTime, getOriginTime } from '../cluster/delivery.ts'
import type { NetworkView } from '../cluster/network-view.ts'
import {
  formatValueLabel,
  listHolders,
  listRunningNodes,
  type PresenceInterval,
  type PropagatedValue,
  presenceAt,
  valuesAt,
} from '../cluster/propagation.ts'
import { findLongestWait, findPath } from '../cluster/route.ts'
import { carriesValue, deliveryStatusAt, listInbound, supportsRemoval } from '../cluster/traffic.ts'
import { buildValueFlow } from '../cluster/value-flow.ts'
import { listValueEvents } from './column-history.ts'
import type { MarkedColumn, PropagationCell, ReplicaTable, TableCursor } from './table-model.ts'
import { createValueJudge, type ValueJudgment } from './value-marks.ts'

const latencyWidth = '999 ms'.length
const maxLabelWidth = 20

/** For broadcasts and sets: one column per value. */
export function buildValueModel(network: NetworkView, cursor: TableCursor): ReplicaTable {
  const { at, value: selected } = cursor
  const { nodes } = network.propagation
  const values = network.propagation.values.slice(0, cursor.valueCount)
  const judgments = values.map(createValueJudge(network, cursor))
  const getJudgment = (column: number) => judgments[column] as ValueJudgment
  const visible = new Set(valuesAt(network.propagation, at))
  const written = values.flatMap((value, column) =>
    visible.has(value) || getJudgment(column).updates.length > 0 ? column : [],
  )
  const running = listRunningNodes(network.propagation, at)
  const hasRemoves = supportsRemoval(network)
  const undeliveredByNode = new Map<string, { from: number; messages: SentMessage[] }>()
  const getValue = (column: number) => values[column] as PropagatedValue

  /** May include messages sent before `from`. */
  function listUndelivered(node: string, from = 0): SentMessage[] {
    const cached = undeliveredByNode.get(node)
    if (cached && cached.from <= from) return cached.messages
    const messages = listInbound(network, node, at, from).filter(
      (message) => deliveryStatusAt(message, at) !== 'delivered',
    )
    undeliveredByNode.set(node, { from, messages })
    return messages
  }

  function isUpToDate(node: string, column: number): boolean {
    const isPresent = presenceAt(getValue(column), node, at) !== undefined
    const { outcome } = getJudgment(column)
    if (outcome !== 'either') return outcome === (isPresent ? 'present' : 'absent')
    // Either state is correct, provided that the nodes agree on it.
    return hasRemoves
      ? running.every((other) => !presenceAt(getValue(column), other, at) !== isPresent)
      : isPresent
  }

  /** Before the deadline, a value is missing only because the rest of the run is known. */
  function isForeseen(node: string, column: number): boolean {
    return at < (cursor.failure?.at ?? 0) && !network.rewoundTo && !getValue(column).presence.has(node)
  }

  function getCell(node: string, column: number): PropagationCell {
    if (!running.includes(node)) return { state: 'down', shortText: 'down' }
    const value = getValue(column)
    const interval = presenceAt(value, node, at)
    const mark = getJudgment(column).findMark(node)
    if (interval && (mark === undefined || mark === 'late'))
      return getPresentCell(value, interval, mark, isUpToDate(node, column))
    if (mark === 'missing' && isForeseen(node, column))
      return { state: mark, text: 'stays missing', shortText: mark }
    if (mark) {
      const text = mark === 'wrong' ? 'present' : mark
      return { state: mark, text, shortText: text }
    }
    const removal = findRemoval(network, value, node, at)
    if (removal) return { state: removal.state, isCorrect: isUpToDate(node, column), changedAt: removal.at }
    if (getJudgment(column).outcome === 'absent') return { state: 'absent', text: 'absent', isCorrect: true }
    const attempt = listUndelivered(node, value.written?.at).findLast((message) =>
      carriesValue(network, message, value),
    )
    if (attempt === undefined) return { state: 'absent' }
    return { state: deliveryStatusAt(attempt, at) === 'dropped' ? 'dropped' : 'in flight' }
  }

  function getPresentCell(
    value: PropagatedValue,
    { from, hops }: PresenceInterval,
    mark: 'late' | undefined,
    isExpected: boolean,
  ): PropagationCell {
    if (!isExpected) return { state: 'stale', text: 'still has', shortText: 'has it', changedAt: from }
    if (hops === 0 && !mark) return { state: 'origin', isCorrect: true, shortText: 'origin', changedAt: from }
    // An element can be added again and again, so it has no single latency.
    const latencyMs = hasRemoves ? undefined : from - (value.written?.at ?? getOriginTime(value))
    const time = formatShortTime(latencyMs ?? from).padStart(latencyWidth)
    const cell = { shortText: time, changedAt: from, ...(latencyMs !== undefined && { latencyMs }) }
    return mark
      ? { ...cell, state: mark, text: `${time} (late)` }
      : { ...cell, state: 'present', isCorrect: true, text: time }
  }

  function describeExpected(column: number): string {
    const { outcome, updates, deadline } = getJudgment(column)
    const { maxMs, from = 0 } = network.trace.plan.expects?.latency ?? {}
    const isTimed = maxMs !== undefined && (updates[0]?.arrival.at ?? 0) >= from
    if (outcome === 'present' && isTimed) return `in ${formatShortTime(maxMs)}`
    const { failure } = cursor
    const isNamed = failure?.result.value === getValue(column).value
    if (isNamed && failure.result.nodes?.some((node) => getJudgment(column).findMark(node) === 'late'))
      return `by ${formatShortTime(failure.at)}`
    if (outcome === 'present' && failure && deadline === failure.at && at < deadline)
      return `by ${formatExactTime(deadline)}`
    if (outcome === 'unwritten') return listHolders(getValue(column), at).length > 0 ? 'absent' : ''
    return outcome
  }

  function describeMark({ column, mark, nodes: marked }: MarkedColumn, where: string): string {
    const label = `Value ${truncateStart(formatValueLabel(getValue(column)), maxLabelWidth, '...')}`
    if (mark === 'missing' && marked.every((node) => isForeseen(node, column)))
      return `${label} doesn't reach ${where} in this run`
    if (mark !== 'wrong')
      return `${label} ${mark === 'lost' || mark === 'resurrected' ? 'was' : 'is'} ${mark} on ${where}`
    return getJudgment(column).outcome === 'unwritten'
      ? `${label} is on ${where}, but no client wrote it`
      : `${label} was removed, but is on ${where}`
  }

  function describeCell(node: string, column: number, arrow: string): string {
    const value = getValue(column)
    const delivery = describeDelivery(network, value, { node, at, arrow })
    const isAboutTime = !hasRemoves && (!cursor.failure || getJudgment(column).findMark(node) === 'late')
    const wait = isAboutTime && findLongestWait(buildValueFlow(network, value), findPath(value, node, at))
    if (wait) return `${delivery} It waited ${formatShortTime(wait.ms)} at ${wait.node}.`
    const arrival = value.presence.get(node)?.[0]
    const isOverdue = arrival && arrival.from > at && getJudgment(column).findMark(node) === 'late'
    return isOverdue ? `arrives only at ${formatExactTime(arrival.from)}. So far, ${delivery}` : delivery
  }

  function summarize(): string {
    if (written.length === 0) return 'No values written yet'
    if (written.every((column) => getJudgment(column).outcome === 'rejected'))
      return 'Every write was rejected'
    // This counts values, because in steady traffic every node lacks the newest one.
    const complete = written.filter((column) => running.every((node) => isUpToDate(node, column)))
    if (complete.length === cursor.valueCount && running.length === nodes.length)
      return `The first ${pluralize(complete.length, 'value')} reached all nodes`
    const isSpreading = complete.length < values.length && at < (network.propagation.changeTimes.at(-1) ?? 0)
    const total = `${cursor.valueCount === undefined ? '' : 'the first '}${pluralize(written.length, 'value')}`
    const count = `${running.length === 0 ? 0 : formatNumber(complete.length)} of ${total}${hasRemoves ? ' as expected' : ''}`
    return `${count} on ${running.length < nodes.length ? 'all running' : 'all'} nodes${isSpreading ? ' so far' : ''}`
  }

  return {
    noun: 'value',
    columns: values.map((value) => ({
      label: formatValueLabel(value),
      textWidth: 'in flight'.length,
      shortTextWidth: latencyWidth,
    })),
    writtenColumns: written,
    focusColumn: Math.max(0, selected ? values.indexOf(selected) : (written.at(-1) ?? 0)),
    summary: summarize(),
    listEvents: (column) => listValueEvents(network, getValue(column), at),
    totals: hasRemoves ? { row: 'correct', column: 'correct' } : { row: 'has', column: 'reach' },
    describeExpected,
    findMark: (node, column) => getJudgment(column).findMark(node),
    describeMark,
    isUpToDate,
    getCell,
    describeCell,
  }
}
