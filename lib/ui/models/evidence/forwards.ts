import { groupBy } from '../../../common/collections.ts'
import { formatExactTime, formatList, pluralize } from '../../../common/format.ts'
import { findCauseStep } from '../../../grading/checks/steps.ts'
import type { CheckResult } from '../../../grading/report/report.ts'
import type { SentMessage } from '../../../simulator/trace/trace-index.ts'
import { sanitize } from '../../format/text.ts'
import type { NetworkView } from '../cluster/network-view.ts'
import { formatValueLabel, type PropagatedValue, presenceAtEvent } from '../cluster/propagation.ts'
import { deliveryStatusAt } from '../cluster/traffic.ts'
import { isAck } from '../cluster/value-flow.ts'
import type { EvidenceRow, EvidenceTable } from './evidence-table.ts'
import { findCitedMessage } from './messages.ts'

/** What a copy of a value did for its receiver. A copy is `new` if the receiver lacked the value when it arrived. */
type ForwardEffect = 'new' | 'redundant' | 'ack' | 'dropped' | 'in flight'

export function classifyForward(message: SentMessage, value: PropagatedValue, at: number): ForwardEffect {
  const status = deliveryStatusAt(message, at)
  if (status !== 'delivered') return status
  if (isAck(message.event.body)) return 'ack'
  return findEarlierCopy(message, value) ? 'redundant' : 'new'
}

function findEarlierCopy({ event, deliveries: [delivery] }: SentMessage, value: PropagatedValue) {
  return delivery && presenceAtEvent(value, event.dest, delivery.id)
}

/** Lists each of a value's `forwards`, with its effect by time `at`. It marks the one that `failure` blames. */
export function buildForwardList(
  network: NetworkView,
  { value, forwards, at }: { value: PropagatedValue; forwards: SentMessage[]; at: number },
  failure: CheckResult | undefined,
): EvidenceTable {
  const cause = findCauseStep(failure?.steps ?? [])
  const blamed = cause && findCitedMessage(network, cause)
  const rows = forwards.map((message, position): EvidenceRow => {
    const { src, dest, body, at: sentAt } = message.event
    const effect = classifyForward(message, value, at)
    const isRepeat = forwards.slice(0, position).some(({ event }) => event.src === src && event.dest === dest)
    return {
      cells: [
        String(position + 1),
        formatExactTime(sentAt),
        `${src} to ${dest}${isRepeat ? ' again' : ''}`,
        sanitize(String(body.type)),
        describeEffect(effect, message, value),
      ],
      isWrong: message === blamed,
      tone: effect === 'redundant' ? 'warn' : undefined,
    }
  })
  const byEffect = groupBy(forwards, (message) => classifyForward(message, value, at))
  const counts = [...byEffect].map(([effect, { length }]) =>
    effect === 'ack' ? pluralize(length, effect) : `${length} ${effect}`,
  )
  const total = `${pluralize(forwards.length, 'message')} with ${formatValueLabel(value)}`
  const extent = Number.isFinite(at) ? ' so far' : ''
  return {
    kind: 'traffic',
    caption: `${total}${extent}, besides replies${counts.length > 0 ? `: ${formatList(counts)}` : ''}`,
    rowNoun: 'message',
    columns: [
      { heading: '#', align: 'right' },
      { heading: 'sent', align: 'right' },
      { heading: 'link' },
      { heading: 'type' },
      { heading: 'on arrival' },
    ],
    rows,
    focusRow: blamed && forwards.includes(blamed) ? forwards.indexOf(blamed) : rows.length - 1,
  }
}

function describeEffect(effect: ForwardEffect, message: SentMessage, value: PropagatedValue): string {
  const { dest } = message.event
  switch (effect) {
    case 'new':
      return `new to ${dest}`
    case 'redundant': {
      const source = findEarlierCopy(message, value)?.source
      return `redundant: ${dest} had it${source ? ` from ${source}` : ''}`
    }
    case 'ack':
    case 'dropped':
    case 'in flight':
      return effect
  }
}
