import { cite, formatTime, type Mistake } from '#checks'
import { describeEcho, type Echo, findEchoes, isJsonEqual } from '../checks/echo-replies.ts'

export const sharedRequestVariable: Mistake = {
  slug: 'last-request',
  title: 'Requests share one variable',
  cause:
    'The value is kept in a node-level variable, and the next request overwrites it before the reply is sent.',
  fix: 'Keep per-request state inside the handler, in a parameter or a const.',
  *evidence(run) {
    const echoes = findEchoes(run)
    for (const echo of echoes) {
      const { operation, returned, isCorrect } = echo
      if (isCorrect || returned === undefined) continue
      const requestArrival = getArrival(echo)
      const laterEcho = echoes.find((other) => {
        const arrival = getArrival(other)
        return (
          other.operation.node === operation.node &&
          other.operation.client !== operation.client &&
          arrival.id > requestArrival.id &&
          arrival.at <= (operation.reply?.at ?? 0) &&
          isJsonEqual(other.value, returned)
        )
      })
      if (laterEcho !== undefined)
        yield cite(
          [operation, laterEcho.operation.sent],
          `${describeEcho(echo)}. That value arrived from ${laterEcho.operation.client} at ${formatTime(getArrival(laterEcho).at)}, before ${operation.node} replied.`,
        )
    }
  },
}

/** An undelivered request sorts last. */
function getArrival({ operation: { sent } }: Echo): { id: number; at: number } {
  return sent.deliveries[0] ?? { id: Number.POSITIVE_INFINITY, at: Number.POSITIVE_INFINITY }
}
