import { formatExactTime, pluralize } from '../../../common/format.ts'
import { findCauseStep, type Step } from '../../../grading/checks/steps.ts'
import type { CheckResult } from '../../../grading/report/report.ts'
import { harnessClientId } from '../../../simulator/protocol/message.ts'
import type { Operation } from '../../../simulator/trace/trace-index.ts'
import { hasExactState, type NetworkView } from '../cluster/network-view.ts'
import { formatValueLabel, type PropagatedValue, presenceAtEvent } from '../cluster/propagation.ts'
import type { TableCursor } from '../table/table-model.ts'
import type { EvidenceRow, EvidenceTable } from './evidence-table.ts'
import { findCitedMessage, formatBody, maxListedRows } from './messages.ts'

/** The latest client requests and their replies. The one with the wrong reply is marked. */
export function buildRequestEvidence(
  network: NetworkView,
  check: CheckResult,
  { at, failure, isFollowing }: TableCursor,
): EvidenceTable {
  const failed = findFailedRequest(network, check)
  const cited = new Set(check.steps?.map((step) => findCitedRequest(network, step)))
  // The clock can be at the failure's cause, before the request that revealed it.
  const until = failure && failed ? Math.max(at, failed.invokedAt) : at
  const lastId = failure && failed?.invokedAt === until ? failed.sent.event.id : Infinity
  const nodes = new Set([...cited].map((operation) => operation?.node))
  const isRelevant = ({ client, node, sent }: Operation) =>
    client !== harnessClientId && nodes.has(node) && sent.event.id <= lastId
  const past = network.index.operations.filter(
    (operation) => operation.invokedAt <= until && (cited.has(operation) || isRelevant(operation)),
  )
  const listed = past.filter(
    (operation, position) => cited.has(operation) || position >= past.length - maxListedRows,
  )
  const { values } = network.propagation
  // A digest or a count can only be judged next to the set that it describes.
  const showsSets =
    hasExactState(network) &&
    values.some(({ presence }) => presence.size > 0) &&
    values.every(({ record }) => !record)
  const rows = listed.map((operation): EvidenceRow => {
    const isWrong = failure && operation === failed
    const { invokedAt, node, request } = operation
    return {
      cells: [
        formatExactTime(invokedAt),
        node,
        ...(showsSets ? [describeSet(values, operation)] : []),
        formatBody(request),
        describeReply(operation, isWrong && !isFollowing ? Infinity : until),
      ],
      isWrong,
      tone: failure && !isFollowing && !cited.has(operation) ? 'quiet' : undefined,
    }
  })
  return {
    kind: 'requests',
    caption: 'The latest client requests to the nodes involved',
    columns: [
      { heading: 'time', align: 'right' },
      { heading: 'to' },
      ...(showsSets ? [{ heading: 'node had' }] : []),
      { heading: 'request' },
      { heading: 'reply' },
    ],
    rows,
    focusRow: failure && failed ? listed.indexOf(failed) : rows.length - 1,
  }
}

/** The request whose reply, or lack of one, the failure cites last. A request alone is only context. */
export function findFailedRequest(
  network: NetworkView,
  { steps = [], shows }: CheckResult,
): Operation | undefined {
  const cause = findCauseStep(steps)
  const candidates = [...steps, ...(cause ? [cause] : [])].map((step) => {
    const operation = findCitedRequest(network, step)
    const isContext = operation?.reply && findCitedMessage(network, step) === operation.sent
    return isContext && shows !== 'requests' ? undefined : operation
  })
  return candidates.findLast(Boolean)
}

function findCitedRequest(network: NetworkView, step: Step): Operation | undefined {
  const message = findCitedMessage(network, step)
  return (
    message &&
    network.index.operations.find(
      ({ sent, unmatchedReply }) =>
        sent === message || sent.reply === message || unmatchedReply === message.event,
    )
  )
}

function describeReply({ sent, request, invokedAt, unmatchedReply }: Operation, at: number): string {
  const reply = sent.reply?.event
  if (unmatchedReply && unmatchedReply.at <= at) return `ignored: ${formatBody(unmatchedReply.body)}`
  if (reply === undefined) return 'none'
  if (reply.at > at) return 'waiting'
  const delay = reply.at > invokedAt ? `after ${formatExactTime(reply.at - invokedAt)}: ` : ''
  return delay + formatBody(reply.body, `${request.type}_ok`)
}

const maxSetLength = 16

/** The values that the node had when the request arrived. */
function describeSet(values: PropagatedValue[], { node, sent }: Operation): string {
  const [arrival] = sent.deliveries
  if (arrival === undefined) return ''
  const held = values.filter((value) => presenceAtEvent(value, node, arrival.id))
  const text = `{${held.slice(0, maxSetLength).map(formatValueLabel).join(', ')}}`
  return text.length <= maxSetLength ? text : pluralize(held.length, 'value')
}
