import { countPrefix } from '../../../common/collections.ts'
import { formatExactTime, formatJson } from '../../../common/format.ts'
import { findCauseStep, type Step } from '../../../grading/checks/steps.ts'
import type { CheckResult } from '../../../grading/report/report.ts'
import { type Body, harnessClientId, isClient, withoutIds } from '../../../simulator/protocol/message.ts'
import type { TraceEvent } from '../../../simulator/trace/event.ts'
import type { SentMessage } from '../../../simulator/trace/trace-index.ts'
import { sanitize } from '../../format/text.ts'
import type { NetworkView } from '../cluster/network-view.ts'
import type { TableCursor } from '../table/table-model.ts'
import type { EvidenceRow, EvidenceTable } from './evidence-table.ts'

/** More than a tall pane can show. */
export const maxListedRows = 50
/** A round that was too small or too early only makes sense next to the messages that followed it. */
const rowsAfterFailure = 4
const maxBodyLength = 300

/** The latest messages that the selected node sent and received, with the step that broke the rule among them. */
export function buildMessageEvidence(
  network: NetworkView,
  check: CheckResult,
  cursor: TableCursor,
): EvidenceTable {
  const { trace, index } = network
  const cause = findCauseStep(check.steps ?? [])
  const { at, failure, node = cause?.node ?? trace.plan.nodes[0] } = cursor
  const wrong = failure && cause && cause.at <= at ? cause : undefined
  const wrongMessage = wrong && findCitedMessage(network, wrong)
  const isListed = (event: TraceEvent) => {
    if (event.kind === 'send') return event.src === node && !isClient(event.dest)
    return event.kind === 'deliver' && event.dest === node && event.src !== harnessClientId
  }
  const all = trace.events.filter(isListed)
  const isAtFailure = wrong?.at === at
  const past = countPrefix(all, (event) => event.at <= at)
  const byViolation = countPrefix(all, (event) => event.at <= Math.max(at, check.at ?? at))
  const ahead = Math.min(byViolation - past + rowsAfterFailure, maxListedRows / 2)
  const events = all.slice(0, isAtFailure ? past + ahead : past)
  const isNonReplySend = (event: TraceEvent) => event.kind === 'send' && !index.sent[event.message]?.isReply
  const describeGap = (send: TraceEvent) => {
    const previous = events.findLast((event) => event.id < send.id && isNonReplySend(event))
    return previous && previous.at < send.at ? `+${formatExactTime(send.at - previous.at)}` : ''
  }
  const entries = events
    .slice(-maxListedRows)
    .filter((event) => event.kind === 'send' || event.kind === 'deliver')
    .map((event): EvidenceRow & { at: number } => {
      const message = index.sent[event.message] as SentMessage
      const isDropped =
        event.kind === 'send' && message.drops.some((drop) => drop.at <= Math.max(at, event.at))
      const link =
        event.kind === 'send'
          ? `${message.isReply ? 'replied' : 'sent'} to ${event.dest}${isDropped ? ', dropped' : ''}`
          : `got from ${event.src}`
      return {
        at: event.at,
        cells: [isNonReplySend(event) ? describeGap(event) : '', link, formatBody(message.event.body)],
        isWrong: message === wrongMessage,
        tone: isNonReplySend(event) || isClient(event.src) ? undefined : 'quiet',
      }
    })
  // The rule may have been broken by a message that was never sent, or by a change of state.
  if (wrong && (wrong.node ?? node) === node && !entries.some(({ isWrong }) => isWrong))
    entries.push({ at: wrong.at, cells: ['', '', sanitize(wrong.text)], isWrong: true })
  const rows = entries
    .sort((a, b) => a.at - b.at)
    .map(({ at: time, ...row }): EvidenceRow => ({ ...row, cells: [formatExactTime(time), ...row.cells] }))
  return {
    kind: 'messages',
    caption: isAtFailure
      ? `The messages at ${node} around ${formatExactTime(at)}`
      : `The latest messages at ${node}`,
    columns: [
      { heading: 'time', align: 'right' },
      { heading: 'send gap', align: 'right' },
      { heading: node ?? '' },
      { heading: 'message' },
    ],
    rows,
    focusRow: isAtFailure ? rows.findLastIndex(({ isWrong }) => isWrong) : rows.length - 1,
  }
}

export function findCitedMessage(
  { trace, index }: NetworkView,
  { eventId = -1 }: Step,
): SentMessage | undefined {
  const event = trace.events[eventId]
  return event && 'message' in event ? index.sent[event.message] : undefined
}

/** For example, `write key="x" value=3`. To save space, `impliedType` is left out if the body has fields. */
export function formatBody(body: Body, impliedType?: string): string {
  const { type, ...fields } = withoutIds(body)
  const parts = Object.entries(fields).map(([name, value]) => `${name}=${formatJson(value)}`)
  const text = (type === impliedType && parts.length > 0 ? parts : [type, ...parts]).join(' ')
  return sanitize(text.length > maxBodyLength ? `${text.slice(0, maxBodyLength)}...` : text)
}
