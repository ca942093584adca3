import { formatTime, type Mistake } from '#checks'
import { type Echoed, echoedIn, sameJson } from '../checks/echo-answers.ts'
import { toldOf } from '../checks/echo-values.ts'

export const lastRequest: Mistake = {
  slug: 'last-request',
  title: 'One variable for all requests',
  cause:
    'The value waits in a variable of the node until it is answered, and the next request puts its own in there.',
  fix: 'Keep what belongs to a request in the handler, as a parameter or a const, and answer from there.',
  /** A client got the value that another had sent to the same node after it, and before it was answered. */
  evidence(run) {
    const echoed = echoedIn(run)
    for (const one of echoed) {
      const { operation, answer, isSame } = one
      if (isSame || answer?.back === undefined) continue
      const own = arrivalOf(one)
      const taken = echoed.find((other) => {
        const arrival = arrivalOf(other)
        return (
          other.operation.node === operation.node &&
          other.operation.client !== operation.client &&
          arrival.id > own.id &&
          arrival.at <= (operation.reply?.at ?? 0) &&
          sameJson(other.value, answer.back)
        )
      })
      if (taken !== undefined)
        return `${toldOf(one)}, which had come to ${operation.node} from ${taken.operation.client} at ${formatTime(arrivalOf(taken).at)}, before ${operation.client} was answered.`
    }
    return undefined
  },
}

/** What has not arrived came after everything else. */
function arrivalOf({ operation: { sent } }: Echoed): { id: number; at: number } {
  return sent.deliveries[0] ?? { id: Number.POSITIVE_INFINITY, at: Number.POSITIVE_INFINITY }
}
