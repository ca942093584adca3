import type { CheckResult } from '../../../grading/grade/report.ts'
import type { EventOf } from '../../../simulator/trace/event.ts'
import type { Trace } from '../../../simulator/trace/trace.ts'
import { buildExplanation } from '../explanation/steps.ts'
import { buildNetworkView, buildValueFlow } from '../network/network.ts'

/**
 * The line of a program at which somebody would begin to look for why a check fails: where it handles the message that
 * the node in question got last before the run went wrong, of those that have the value in question if there is one.
 */
export function findFailureLine(check: CheckResult, trace: Trace, source: string): number {
  const network = buildNetworkView(trace)
  const { violation: wrong, value } = buildExplanation(check, network)
  const about = value && buildValueFlow(network, value).messages
  const came = trace.events.filter(
    (event): event is EventOf<'deliver'> =>
      event.kind === 'deliver' && event.at <= wrong.at && event.dest === wrong.node,
  )
  const latestFirst = came.toReversed()
  const best = [...latestFirst.filter(({ message }) => about?.has(message)), ...latestFirst]
  for (const { message } of best) {
    const type = network.index.sent[message]?.event.body.type
    const line = type && lineOfHandler(type, source)
    if (line) return line
  }
  return lineOf(/^export default\b/m, source) ?? 1
}

/** Where a program says what it does with messages of a type; one written for Maelstrom may only compare the type. */
function lineOfHandler(type: string, source: string): number | undefined {
  const quoted = `(['"\`])${type.replace(/[^\w]/g, '\\$&')}\\1`
  return lineOf(new RegExp(`\\bon\\(\\s*${quoted}`), source) ?? lineOf(new RegExp(quoted), source)
}

function lineOf(pattern: RegExp, source: string): number | undefined {
  const place = source.search(pattern)
  return place === -1 ? undefined : source.slice(0, place).split('\n').length
}
