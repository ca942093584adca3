import { describeAbsence } from '../../../analysis/propagation/absence.ts'
import { hasReplicaState, type NetworkView } from '../../../analysis/propagation/network-view.ts'
import {
  formatStored,
  getFirstAppearance,
  healthAt,
  isOrigin,
  listHolders,
  presenceAt,
} from '../../../analysis/propagation/propagation.ts'
import { countHops, findLongestWait, findPath } from '../../../analysis/propagation/route.ts'
import { isUnreadable } from '../../../analysis/propagation/unreadable.ts'
import { compareReplicas } from '../../../analysis/replicas/compare.ts'
import type { ComparedItem, Replica } from '../../../analysis/replicas/model.ts'
import { abbreviateLine } from '../../../common/abbreviate.ts'
import { formatExactTime, formatJson, formatObserved, formatTime } from '../../../common/format.ts'
import { sanitizeLog } from '../../../common/sanitize.ts'
import type { RenderOptions } from '../../../render/format/render-options.ts'
import { padEnd, pluralize, sanitize, wrapIndented } from '../../../render/format/text.ts'
import { listLogs } from '../../../render/viewer/logs.ts'
import type { RunViewerState } from '../../../render/viewer/viewer-state.ts'
import { type Body, withoutIds } from '../../../simulator/protocol/message.ts'
import { listDocumentedRequests } from '../../../simulator/trace/trace-index.ts'

/** What a node has at time `at`, how that differs from the expected state, and its latest log line. */
export function renderSelectedNode(viewer: RunViewerState, style: RenderOptions): string[] {
  const { network, flow, node, at, focus } = viewer
  const { width, paint, symbols } = style
  const comparison = hasReplicaState(network) ? compareReplicas(network, at, focus) : undefined
  const position = comparison?.running.indexOf(node) ?? -1
  // Only a value that a client wrote can be followed through messages.
  const selected = flow.value?.written && flow.value
  // The selected value comes first, because a short pane shows only a few lines.
  const rank = ({ entries }: ComparedItem) => Number(!entries.some((entry) => entry === selected))
  const replicas = (comparison?.items ?? [])
    .toSorted((a, b) => rank(a) - rank(b))
    .flatMap((item) => item.replicas.slice(position, position + 1).map((replica) => ({ item, replica })))
  const held = replicas.filter(({ replica }) => replica.state !== 'absent')
  const behind = replicas.filter(
    ({ item, replica }) => !replica.isExpected && !item.isUndecided && item.expected !== '',
  )
  const undecided = replicas.filter(
    ({ item }) => item.isUndecided && selected && listHolders(selected, at).length > 0,
  )
  const lacksSelected =
    selected &&
    !presenceAt(selected, node, at) &&
    (focus
      ? comparison?.model.isWriteOnce && position !== -1 && getFirstAppearance(selected) <= at
      : [...behind, ...undecided].some(({ item }) => rank(item) === 0))
  const fields: [name: string, text: string][] = [
    [
      'lacks',
      lacksSelected ? `${formatObserved(selected)}: ${describeAbsence(network, selected, node, at)}` : '',
    ],
    ['route', formatRoute(viewer, comparison?.model.isWriteOnce === true, style)],
    // Only reads are observed, so the node may hold more, such as tombstones. A crashed node can't be read.
    [
      'reads',
      position === -1 || isUnreadable(network, node, at)
        ? ''
        : joinTruncated(held, ({ item, replica }) => describeReplica(item, replica, node, at)) || 'no values',
    ],
    ['behind', joinTruncated(behind, ({ item, replica }) => describeLag(item, replica))],
    ...(selected ? [] : describeLastRequest(network, node, at)),
    ['logs', formatLastLog(network, node, at)],
  ]
  return [
    formatNodeHeading(viewer, paint),
    ...fields.flatMap(([name, text]) => {
      const short =
        name === 'client' || name === 'reply'
          ? abbreviateLine(text, maxMessageLines * (width - 9), symbols.ellipsis)
          : text
      return text === '' ? [] : wrapIndented(`  ${paint('strong', padEnd(name, 6))} `, short, width)
    }),
  ]
}

export function formatNodeHeading(
  { network, node, at }: Pick<RunViewerState, 'network' | 'node' | 'at'>,
  paint: RenderOptions['paint'],
): string {
  const state = healthAt(network.propagation, node, at)
  const status = state === 'up' ? '' : paint('bad', ` is ${state}`)
  return `${paint('title', node)}${paint('quiet', ` at ${formatExactTime(at)}`)}${status}`
}

/** For example, "n1 → n2 → n5 · 2 hops". Empty unless the node got the value from another node. */
function formatRoute(
  { network, flow, node, at }: RunViewerState,
  isTimed: boolean,
  { symbols }: RenderOptions,
): string {
  const { value } = flow
  const presence = value && presenceAt(value, node, at)
  if (!presence || isOrigin(presence)) return ''
  const path = findPath(value, node, at)
  const hops = countHops(value, presence, network.trace.events)
  const parts = [path.join(` ${symbols.arrows.right} `), pluralize(hops, 'hop')]
  if (isTimed && value.written)
    parts.push(`${formatExactTime(presence.from - value.written.at)} after the write`)
  const wait = isTimed && findLongestWait(flow, path)
  if (wait) parts.push(`waited ${formatExactTime(wait.ms)} at ${wait.node}`)
  return parts.join(symbols.separator)
}

/** The node's latest client request and its reply, as [label, text] pairs. */
function describeLastRequest({ index, trace }: NetworkView, node: string, at: number): [string, string][] {
  const last = listDocumentedRequests(index, trace.plan).findLast(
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

/** For example, `"x" = 3 (from n2, 120 ms)`. Each sibling has its own source. */
function describeReplica(
  { label, entries }: ComparedItem,
  { state, text, detail }: Replica,
  node: string,
  at: number,
): string {
  const held = entries.flatMap((entry) => {
    const arrival = presenceAt(entry, node, at)
    if (arrival === undefined) return []
    const source = `(${arrival.delivery ? `from ${arrival.delivery.src}` : 'local'}, ${formatExactTime(arrival.from)})`
    return text ? `${formatStored(entry)} ${source}` : source
  })
  return [label, text && '=', held.join(' and '), state === 'suspect' && 'suspected', detail]
    .filter(Boolean)
    .join(' ')
}

/** For example, `lacks 7`, or `"x" isn't 3`. */
function describeLag({ label, expected }: ComparedItem, { state, text }: Replica): string {
  if (text !== undefined) return `${label} isn't ${expected}`
  if (state === 'absent') return `lacks ${label}`
  return `${state === 'suspect' ? 'suspects' : 'still has'} ${label}`
}

function formatLastLog(network: NetworkView, node: string, at: number): string {
  const logged = listLogs(network).findLast((event) => event.node === node && event.at <= at)
  const text = logged === undefined ? '' : sanitizeLog(logged.text).replaceAll('\n', ' ')
  const { logCut } = network.trace
  return logCut && logCut.at <= at ? `(cut off at ${formatTime(logCut.at)}) ${text}`.trimEnd() : text
}

function joinTruncated<Item>(items: Item[], describe: (item: Item) => string): string {
  const joined = items.slice(0, maxValuesShown).map(describe).join(', ')
  return items.length <= maxValuesShown ? joined : `${joined} and ${items.length - maxValuesShown} more`
}

const maxValuesShown = 4
const maxMessageLines = 3
