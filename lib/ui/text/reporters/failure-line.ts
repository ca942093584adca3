import type { CheckResult } from '../../../grading/grade/report.ts'
import type { EventOf } from '../../../simulator/trace/event.ts'
import type { Trace } from '../../../simulator/trace/trace.ts'
import { buildExplanation } from '../explanation/steps.ts'
import { buildNetworkView, buildValueFlow } from '../network/network.ts'

/**
 * Guesses which source line to annotate for a failed check: the handler of the last message that the responsible node
 * received before the failure. Prefers messages that carry the failure's value.
 */
export function findFailureLine(check: CheckResult, trace: Trace, source: string): number {
  const network = buildNetworkView(trace)
  const { violation, value } = buildExplanation(check, network)
  const messagesWithValue = value && buildValueFlow(network, value).messages
  const deliveries = trace.events.filter(
    (event): event is EventOf<'deliver'> =>
      event.kind === 'deliver' && event.at <= violation.at && event.dest === violation.node,
  )
  const latestFirst = deliveries.toReversed()
  const candidates = [...latestFirst.filter(({ message }) => messagesWithValue?.has(message)), ...latestFirst]
  for (const { message } of candidates) {
    const type = network.index.sent[message]?.event.body.type
    const line = type && findHandlerLine(type, source)
    if (line) return line
  }
  return findLine(/^export default\b/m, source) ?? 1
}

/** Looks for `on('type'`, then for any string literal of the type, since Maelstrom programs often use a switch. */
function findHandlerLine(type: string, source: string): number | undefined {
  const quoted = `(['"\`])${type.replace(/[^\w]/g, '\\$&')}\\1`
  return findLine(new RegExp(`\\bon\\(\\s*${quoted}`), source) ?? findLine(new RegExp(quoted), source)
}

function findLine(pattern: RegExp, source: string): number | undefined {
  const offset = source.search(pattern)
  return offset === -1 ? undefined : source.slice(0, offset).split('\n').length
}
