import { formatExactTime, formatJson } from '../../../common/format.ts'
import { type Body, withoutIds } from '../../../simulator/protocol/message.ts'
import type { Operation } from '../../../simulator/trace/trace-index.ts'
import type { RenderOptions } from '../../format/render-options.ts'
import { padEnd, pluralize, sanitize, truncate, wrapIndented } from '../../format/text.ts'
import { describeDelivery } from '../../models/cluster/delivery.ts'
import { isCounter, type NetworkView } from '../../models/cluster/network-view.ts'
import {
  formatValueLabel,
  hasDroppedValue,
  healthAt,
  type PresenceInterval,
  type PropagatedValue,
  presenceAt,
  valuesAt,
} from '../../models/cluster/propagation.ts'
import { findLongestWait, findPath } from '../../models/cluster/route.ts'
import type { ValueFlow } from '../../models/cluster/value-flow.ts'
import { listLogs } from '../../models/playback/logs.ts'
import { buildCounterModel } from '../../models/table/counter-table.ts'
import { hasLatencies } from '../../models/table/latency.ts'
import type { RunViewerState } from '../../models/viewer/viewer-state.ts'

/** Lists the values that a node has, lacks and has dropped at time `at`, and its latest log line. */
export function renderSelectedNode(
  { network, flow, chart, node, at }: RunViewerState,
  style: RenderOptions,
): string[] {
  const selected = flow.value
  const stateSummary = chart?.describeState?.(at, node)
  const { trace, index, propagation } = network
  const { width, paint, symbols } = style
  const isStore = trace.plan.observe !== undefined && 'keys' in trace.plan.observe
  const selectedFirst = valuesAt(propagation, at).sort(
    (a, b) => Number(b === selected) - Number(a === selected),
  )
  const known = selectedFirst.flatMap((value) => {
    const interval = presenceAt(value, node, at)
    return interval === undefined ? [] : [formatValueLabel(value) + describeSource(interval)]
  })
  const dropped = selectedFirst.filter((value) => hasDroppedValue(value, node, at))
  const missing = selectedFirst.filter((value) => !value.presence.has(node) || arrivesLater(value, node, at))
  const renderField = (name: string, text: string) =>
    text === '' ? [] : wrapIndented(`  ${paint('strong', padEnd(name, 6))} `, text, width)
  const describeMissing = (value: PropagatedValue) =>
    network.isLive || value.presence.has(node)
      ? formatValueLabel(value)
      : `${formatValueLabel(value)} (for the whole run)`
  const title = formatNodeHeading({ network, node, at }, paint)
  const logs = renderField('logs', formatLastLog(network, node, at))
  if (stateSummary !== undefined) return [title, ...renderField('holds', sanitize(stateSummary)), ...logs]
  if (isCounter(network)) {
    const counter = buildCounterModel(network, { at, since: at })
    const reading = counter.describeCell(node, 0, symbols.arrows.right)
    return [
      title,
      ...renderField('reads', `${reading} The adds total ${counter.describeExpected(0)}.`),
      ...logs,
    ]
  }
  const reason =
    selected && missing.includes(selected)
      ? `${formatValueLabel(selected)}: ${describeDelivery(network, selected, { node, at, arrow: symbols.arrows.right })}`
      : ''
  const lacking = isStore ? [] : missing.filter((value) => value !== selected)
  return [
    title,
    // The selected value comes first, because a short pane shows only a few lines.
    ...renderField('lacks', reason),
    ...renderField('route', formatRoute(flow, node, at, hasLatencies(network), style)),
    // Only reads are observed, so the node may hold more, such as tombstones. A crashed node can't be read.
    ...(propagation.values.length === 0 || healthAt(propagation, node, at) === 'down'
      ? []
      : renderField('reads', joinTruncated(known) || 'no values')),
    ...renderField('lacks', paint('bad', joinTruncated(lacking.map(describeMissing)))),
    ...renderField('had', joinTruncated(dropped.map((value) => describeDropped(value, node, at)))),
    ...(selected === undefined
      ? describeLastRequest(index.operations, node, at).flatMap(([name, text]) =>
          renderField(name, truncate(text, maxMessageLines * (width - 9), symbols.ellipsis)),
        )
      : []),
    ...logs,
  ]
}

export function formatNodeHeading(
  { network, node, at }: Pick<RunViewerState, 'network' | 'node' | 'at'>,
  paint: RenderOptions['paint'],
): string {
  const state = healthAt(network.propagation, node, at)
  return `${paint('title', node)}${paint('quiet', ` at ${formatExactTime(at)}`)}${state === 'up' ? '' : paint('bad', ` is ${state}`)}`
}

/** For example, "n1 → n2 → n5 · 2 hops". Empty unless the node got the value from another node. */
function formatRoute(
  flow: ValueFlow,
  node: string,
  at: number,
  isTimed: boolean,
  { symbols }: RenderOptions,
): string {
  const { value } = flow
  const presence = value && presenceAt(value, node, at)
  if (!presence?.hops) return ''
  const path = findPath(value, node, at)
  const parts = [path.join(` ${symbols.arrows.right} `), pluralize(presence.hops, 'hop')]
  if (isTimed && value?.written)
    parts.push(`${formatExactTime(presence.from - value.written.at)} after the write`)
  const wait = isTimed && findLongestWait(flow, path)
  if (wait) parts.push(`waited ${formatExactTime(wait.ms)} at ${wait.node}`)
  return parts.join(symbols.separator)
}

/** The node's latest client request and its reply, as [label, text] pairs. */
function describeLastRequest(operations: Operation[], node: string, at: number): [string, string][] {
  const last = operations.findLast(
    (operation) => operation.node === node && (operation.sent.deliveries[0]?.at ?? at + 1) <= at,
  )
  if (last === undefined) return []
  const reply = last.sent.reply?.event
  const formatBody = (body: Body) => {
    const { type, ...fields } = withoutIds(body)
    return `${type} ${Object.keys(fields).length === 0 ? '' : formatJson(fields as Body, 1).replace(/\n */g, ' ')}`
  }
  const replyFields: [string, string][] =
    reply === undefined || reply.at > at ? [] : [['reply', sanitize(formatBody(reply.body))]]
  return [
    ['client', `${sanitize(formatBody(last.request))} (${last.client}, ${formatExactTime(last.invokedAt)})`],
    ...replyFields,
  ]
}

function arrivesLater({ presence }: PropagatedValue, node: string, at: number): boolean {
  return (presence.get(node)?.[0]?.from ?? 0) > at
}

function describeSource({ from, source }: PresenceInterval): string {
  return ` (${source === undefined ? 'local' : `from ${source}`}, ${formatExactTime(from)})`
}

function describeDropped(value: PropagatedValue, node: string, at: number): string {
  const last = value.presence.get(node)?.findLast(({ from }) => from <= at)
  return `${formatValueLabel(value)}, until ${formatExactTime(last?.to ?? at)}`
}

function formatLastLog(network: NetworkView, node: string, at: number): string {
  const logged = listLogs(network).findLast((event) => event.node === node && event.at <= at)
  return logged === undefined ? '' : sanitize(logged.text).replaceAll('\n', ' ')
}

function joinTruncated(texts: string[]): string {
  const joined = texts.slice(0, maxValuesShown).join(', ')
  return texts.length <= maxValuesShown ? joined : `${joined} and ${texts.length - maxValuesShown} more`
}

const maxValuesShown = 4
const maxMessageLines = 3
