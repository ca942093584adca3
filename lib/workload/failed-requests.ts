import { loggedTrouble } from '../check/requests/logged-trouble.ts'
import { aType, number, show, time } from '../check/words.ts'
import type { Facts } from '../trace/facts.ts'
import type { Trace } from '../trace/trace.ts'
import { outcomeOf } from './outcome.ts'
import type { Reason } from './workload-result.ts'

/** What became of the first request that didn't succeed, if there is one. */
export function failedRequests(trace: Trace, facts: Facts): Reason | undefined {
  const all = facts.operations.filter(({ client }) => client !== 'c0')
  const failed = all.filter((one) => outcomeOf(one) !== 'ok')
  const [first] = failed
  if (first === undefined) return undefined
  const { client, node, request, answer, invokedAt } = first
  return {
    at: invokedAt,
    message: `${number(failed.length)} of ${number(all.length)} requests didn't succeed. The first:`,
    chain: [
      `${client} sent ${node} ${aType(request.type)} at ${time(invokedAt)}.`,
      ...(answer === undefined
        ? ['No answer came.', ...loggedTrouble(trace, first)]
        : [`${node} answered error ${show(answer.body.code)}: ${answer.body.text ?? 'no text'}`]),
    ],
  }
}
