import type { Trace } from '../../simulator/trace/trace.ts'
import type { TraceIndex } from '../../simulator/trace/trace-index.ts'
import { formatNumber, formatTime, formatType, formatValue } from '../checks/format.ts'
import { describeLoggedError } from '../checks/requests/logged-error.ts'
import { classifyOperation } from './outcome.ts'
import type { TestFailureReason } from './workload-result.ts'

/** What became of the first request that didn't succeed, if there is one. */
export function explainFailedRequests(trace: Trace, facts: TraceIndex): TestFailureReason | undefined {
  const all = facts.operations.filter(({ client }) => client !== 'c0')
  const failed = all.filter((one) => classifyOperation(one) !== 'ok')
  const [first] = failed
  if (first === undefined) return undefined
  const { client, node, request, reply, invokedAt } = first
  return {
    at: invokedAt,
    message: `${formatNumber(failed.length)} of ${formatNumber(all.length)} requests didn't succeed. The first:`,
    chain: [
      `${client} sent ${node} ${formatType(request.type)} at ${formatTime(invokedAt)}.`,
      ...(reply === undefined
        ? ['No answer came.', ...describeLoggedError(trace, first)]
        : [`${node} answered error ${formatValue(reply.body.code)}: ${reply.body.text ?? 'no text'}`]),
    ],
  }
}
