import type { SentMessage } from '../../../simulator/trace/trace-index.ts'
import { pluralize } from '../../format/text.ts'
import { describeDelivery, findRemoval, formatShortTime, getOriginTime } from '../cluster/delivery.ts'
import type { NetworkView } from '../cluster/network-view.ts'
import {
  formatValueLabel,
  listRunningNodes,
  type PropagatedValue,
  presenceAt,
  valuesAt,
} from '../cluster/propagation.ts'
import { carriesValue, deliveryStatusAt, listInbound, supportsRemoval } from '../cluster/traffic.ts'
import { listValueEvents } from './column-history.ts'
import type { PropagationCell, PropagationModel, TableCursor } from './table-model.ts'

const latencyWidth = '999 ms'.length

/** For broadcasts and sets: one column per value. */
export function buildValueModel(
  network: NetworkView,
  { at, value: selected, failure }: TableCursor,
): PropagationModel {
  const { nodes, values } = network.propagation
  const written = valuesAt(network.propagation, at)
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

  function getCell(node: string, column: number): PropagationCell {
    const value = getValue(column)
    const interval = presenceAt(value, node, at)
    const isFailing = node === failure?.node
    if (interval && isFailing && value === failure.unexpected) return { state: 'unexpected', text: 'present' }
    if (interval?.hops === 0) return { state: 'origin', shortText: 'origin', changedAt: interval.from }
    if (interval) {
      // An element can be added again and again, so it has no single latency.
      const text = formatShortTime(interval.from - (hasRemoves ? 0 : getOriginTime(value))).padStart(
        latencyWidth,
      )
      return { state: 'present', text, shortText: text, changedAt: interval.from }
    }
    const removal = findRemoval(network, value, node, at)
    if (removal) return { state: removal.state, changedAt: removal.at }
    const attempt = listUndelivered(node, value.written?.at).findLast((message) =>
      carriesValue(network, message, value),
    )
    if (attempt === undefined) return { state: isFailing && value === failure.missing ? 'missing' : 'absent' }
    return { state: deliveryStatusAt(attempt, at) === 'dropped' ? 'dropped' : 'in flight' }
  }

  function summarize(): string {
    if (written.length === 0) return 'No values written yet'
    if (failure?.unexpected && presenceAt(failure.unexpected, failure.node, at))
      return `${failure.node} shouldn't have ${formatValueLabel(failure.unexpected)}`
    if (hasRemoves && failure?.missing && !presenceAt(failure.missing, failure.node, at))
      return `${failure.node} should have ${formatValueLabel(failure.missing)}`
    const total = `${pluralize(written.length, 'value')}${written.length < values.length ? ' so far' : ''}`
    if (hasRemoves) {
      const agreed = written.filter(
        (value) => new Set(running.map((node) => !presenceAt(value, node, at))).size === 1,
      )
      return `All nodes agree on ${agreed.length} of ${total}`
    }
    // This counts values, because in steady traffic every node lacks the newest one.
    const spread = written.filter((value) => running.every((node) => presenceAt(value, node, at)))
    const count = `${running.length === 0 ? 0 : spread.length} of ${total}`
    return `${count} on ${running.length < nodes.length ? 'all running' : 'all'} nodes`
  }

  return {
    noun: 'value',
    columns: values.map((value) => ({
      label: formatValueLabel(value),
      textWidth: 'in flight'.length,
      shortTextWidth: latencyWidth,
    })),
    focusColumn: Math.max(0, selected ? values.indexOf(selected) : written.length - 1),
    summary: summarize(),
    caption: hasRemoves
      ? 'values, and when each node stored them'
      : 'values, and their time to reach each node',
    listEvents: (column) => listValueEvents(network, getValue(column), at),
    totals: { row: 'has', column: 'reach', outOf: written.length },
    isUpToDate: (node, column) => presenceAt(getValue(column), node, at) !== undefined,
    getCell,
    describeCell: (node, column, arrow) => describeDelivery(network, getValue(column), { node, at, arrow }),
  }
}
