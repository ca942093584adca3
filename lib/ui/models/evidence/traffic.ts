import { countPrefix, groupBy } from '../../../common/collections.ts'
import { formatBytes, formatExactTime, formatNumber, formatValue, pluralize } from '../../../common/format.ts'
import type { CheckResult } from '../../../grading/report/report.ts'
import { getBodyBytes } from '../../../simulator/trace/lazy-body.ts'
import { containsValue, type SentMessage } from '../../../simulator/trace/trace-index.ts'
import { sanitize } from '../../format/text.ts'
import { hasExactState, type NetworkView } from '../cluster/network-view.ts'
import type { TableCursor } from '../table/table-model.ts'
import type { EvidenceTable } from './evidence-table.ts'
import { buildForwardList } from './forwards.ts'

/** Up to this many forwards of a value are listed one by one, which fits a 24-row terminal. */
const maxListedForwards = 9

type Groups = Map<string, SentMessage[]>

/**
 * What each node sent, busiest first. If the failure is about one value, it counts only that value's forwards. Once the
 * clock reaches the failure, it counts the whole run, because most budgets do.
 */
export function buildTrafficEvidence(
  network: NetworkView,
  check: CheckResult,
  { at, node, failure }: TableCursor,
): EvidenceTable {
  const { all, byType, senders } = indexSends(network, check)
  const until = failure ? Infinity : at
  const count = (messages: SentMessage[]) => countPrefix(messages, ({ event }) => event.at <= until)
  const { measured, limit } = check.traffic ?? {}
  // A limit of zero forbids a kind of message, so there's no size to compare with.
  const gauge = failure && measured !== undefined && limit ? { measured, limit } : undefined
  const value = network.propagation.values.find((other) => other.value === check.value)
  if (value && all.length <= maxListedForwards && hasExactState(network)) {
    const forwards = all.slice(0, count(all))
    return { ...buildForwardList(network, { value, forwards, at: until }, failure?.result), gauge }
  }
  const listCounts = (groups: Groups, preposition: string) =>
    [...groups]
      .map(([name, messages]) => ({ name, total: count(messages) }))
      .filter(({ total }) => total > 0)
      .sort((a, b) => b.total - a.total)
      .map(({ name, total }) => `${formatNumber(total)} ${preposition}${sanitize(name)}`)
      .join(', ')
  const mostSent = Math.max(1, senders[0]?.sent.length ?? 0)
  const rows = senders.map(({ sender, sent, byReceiver, runningBytes }) => {
    const total = count(sent)
    return {
      cells: [
        sender,
        formatNumber(total),
        formatBytes(runningBytes[total - 1] ?? 0),
        listCounts(byReceiver, 'to '),
      ],
      share: total / mostSent,
    }
  })
  const subject =
    check.value === undefined
      ? `${pluralize(count(all), 'message')} between nodes`
      : `${pluralize(count(all), 'message')} with ${sanitize(formatValue(check.value))} (no replies)`
  return {
    kind: 'traffic',
    caption: `${subject} ${failure ? 'in the whole run' : `until ${formatExactTime(at)}`}, by sender`,
    gauge,
    rowNoun: 'node',
    columns: [
      { heading: 'node' },
      { heading: 'sent', align: 'right' },
      { heading: 'size', align: 'right' },
      { heading: 'receivers' },
    ],
    rows,
    focusRow: senders.findIndex(({ sender }) => sender === node),
    ...(count(all) > 0 && { note: `By type: ${listCounts(byType, '')}` }),
  }
}

/** A run that is over budget can have 100,000 messages, so each frame only searches this index. */
const indexes = new WeakMap<CheckResult, ReturnType<typeof createIndex>>()

function indexSends(network: NetworkView, check: CheckResult) {
  const index = indexes.get(check) ?? createIndex(network, check)
  indexes.set(check, index)
  return index
}

function createIndex({ index, propagation }: NetworkView, { value }: CheckResult) {
  const all = index.serverMessages.filter(
    ({ isReply, event }) => value === undefined || (!isReply && containsValue(event.body, value)),
  )
  const bySender = groupBy(all, ({ event }) => event.src)
  const senders = propagation.nodes.map((sender) => {
    const sent: SentMessage[] = bySender.get(sender) ?? []
    const runningBytes: number[] = []
    for (const { event } of sent) runningBytes.push((runningBytes.at(-1) ?? 0) + getBodyBytes(event.body))
    return { sender, sent, runningBytes, byReceiver: groupBy(sent, ({ event }) => event.dest) }
  })
  senders.sort((a, b) => b.sent.length - a.sent.length)
  return { all, senders, byType: groupBy(all, ({ event }) => String(event.body.type)) }
}
