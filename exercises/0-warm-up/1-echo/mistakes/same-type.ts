import { formatTime, formatType, type Mistake } from '#checks'
import { echoedIn } from '../checks/echo-answers.ts'

export const sameType: Mistake = {
  slug: 'same-type',
  title: 'The answer has the type of the request',
  cause: 'The body is sent back as it came, its type included, and "echo" is a request.',
  fix: 'Give the answer the type that is documented: "echo_ok".',
  /** An answer has the type of the request. */
  evidence(run) {
    const found = echoedIn(run).find(({ operation, answer }) => answer?.body.type === operation.request.type)
    if (found === undefined) return undefined
    const { client, node, invokedAt, request } = found.operation
    return `${client} sent ${node} ${formatType(request.type)} at ${formatTime(invokedAt)}. The answer was ${formatType(request.type)} too.`
  },
}
