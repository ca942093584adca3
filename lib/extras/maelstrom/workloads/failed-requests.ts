import { formatNumber, formatValue } from '../../../common/format.ts'
import { fail, type Violation } from '../../../rules/checks/finding.ts'
import { describeLoggedError } from '../../../rules/checks/requests/logged-error.ts'
import { step } from '../../../rules/checks/steps.ts'
import { harnessClientId } from '../../../simulator/protocol/message.ts'
import type { Trace } from '../../../simulator/trace/trace.ts'
import type { TraceIndex } from '../../../simulator/trace/trace-index.ts'
import { isOk } from './outcome.ts'

/** Explains the first request that failed or timed out, if any. */
export function explainFailedRequests(trace: Trace, index: TraceIndex): Violation | undefined {
  const operations = index.operations.filter(({ client }) => client !== harnessClientId)
  const failed = operations.filter((operation) => !isOk(operation))
  const [first] = failed
  if (first === undefined) return undefined
  const error = first.reply && first.sent.reply?.event
  return fail({
    reason: error ? 'error-reply' : 'no-reply',
    at: first.invokedAt,
    message: `${formatNumber(failed.length)} of ${formatNumber(operations.length)} requests didn't succeed. The first:`,
    steps: [
      step.requested(first),
      ...(error
        ? [
            step.event(
              error,
              `${first.node} replied with error ${formatValue(error.body.code)}: ${error.body.text ?? 'no text'}`,
            ),
          ]
        : [step.replied(first), ...describeLoggedError(trace, first)]),
    ],
  })
}
