import { omit } from 'es-toolkit/object'
import { abbreviateValue, printedStrings } from '../../common/abbreviate.ts'
import {
  capitalize,
  formatDuration,
  formatJson,
  formatList,
  formatMetric,
  formatOffset,
  formatTime,
} from '../../common/format.ts'
import type { LiveAction } from '../../rules/scenarios/live-plan.ts'
import type { Body, Json } from '../../simulator/protocol/message.ts'
import type { Fault, Latency } from '../../simulator/trace/plan.ts'

export const formatPercent = (probability: number) => `${formatMetric(probability * 100)}%`

export function formatLatency(latency: Latency): string {
  if (latency.kind === 'constant') return formatDuration(latency.ms)
  if (latency.kind === 'exponential') return `about ${formatDuration(latency.mean)}`
  return `${formatDuration(latency.min)} to ${formatDuration(latency.max)}`
}

/** Lists cut their lines at the edge, where two long strings would still look the same. */
const maxStringWidth = 28

export function formatBody({ type, msg_id: _id, in_reply_to: _request, ...fields }: Body): string {
  // An error's text is a sentence, not a value.
  const width = type === 'error' ? Infinity : maxStringWidth
  const json = formatJson(fields as Json).replace(printedStrings, (text) =>
    abbreviateValue(text, width, '...'),
  )
  return Object.keys(fields).length > 0 ? `${type} ${json}` : type
}

/** The client fills in the `copied` fields from its last reply, so their planned values are never sent. */
export function formatPlannedBody(body: Body, copied: string[]): string {
  if (copied.length === 0) return formatBody(body)
  return `${formatBody({ ...omit(body, copied), type: body.type })} with the read's ${formatList(copied)}`
}

export function describeAction(action: LiveAction, nodes: string[]): string {
  switch (action.kind) {
    case 'request':
      return `${action.node}: ${formatPlannedBody(action.body, Object.keys(action.copies ?? {}))}`
    case 'partition': {
      const { from, to = nodes.filter((node) => !from.includes(node)), isOneWay } = action
      if (isOneWay) return `Block messages from ${formatList(from)} to ${formatList(to)}`
      if (from.length === 1 && to.length === 1) return `Cut the link between ${from[0]} and ${to[0]}`
      return `Partition ${formatList(from)} from ${formatList(to)}`
    }
    case 'heal':
      return 'Heal the partition'
    case 'crash':
    case 'restart':
    case 'pause':
    case 'resume':
      return `${capitalize(action.kind)} ${action.node}`
    case 'clock-step':
      return `Skew the clock of ${action.node} by ${formatOffset(action.stepMs)}`
    case 'loss':
      return `Set the loss rate to ${formatPercent(action.probability)}`
    case 'latency':
      return `Set the latency to ${formatLatency(action.latency)}`
    case 'drop-message':
      return `Drop ${describeMessage(action.message)}`
    case 'duplicate-message':
      return `Duplicate ${describeMessage(action.message)}`
  }
}

/** A noun phrase, such as "the crash of n2 at 1 s". */
export function nameFault(fault: Fault): string {
  const time = formatTime('at' in fault ? fault.at : fault.from)
  switch (fault.kind) {
    case 'partition':
      return `the partition at ${time}`
    case 'crash':
    case 'pause':
      return `the ${fault.kind} of ${fault.node} at ${time}`
    case 'crash-after-sending':
      return `the crash of ${fault.node} when it sends "${fault.type}"`
    case 'clock-step':
      return `the clock skew of ${fault.node} at ${time}`
    case 'loss':
      return `the loss rate of ${formatPercent(fault.probability)}, set at ${time}`
    case 'latency':
      return `the latency of ${formatLatency(fault.latency)}, set at ${time}`
    case 'drop-message':
      return `the loss of ${describeMessage(fault.message)} at ${time}`
    case 'duplicate-message':
      return `the duplication of ${describeMessage(fault.message)} at ${time}`
  }
}

/** A plan identifies a message as "n1>n2#3". */
export const describeMessage = (id: string) => id.replace(/^(.+)>(.+)#(\d+)$/, 'message #$3 from $1 to $2')
