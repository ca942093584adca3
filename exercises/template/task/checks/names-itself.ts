import { type Finding, formatTime, formatValue, holds, type Run } from '#checks'

/** Whether it answers at all is for another check to say. */
export function namesItself({ index }: Run): Finding {
  const wrong = index.operations.find(({ node, reply }) => reply && reply.body.node !== node)
  if (wrong === undefined) return holds
  const { client, node, invokedAt, reply } = wrong
  return {
    kind: 'fails',
    at: reply?.at ?? invokedAt,
    message: `${client} greeted ${node} at ${formatTime(invokedAt)} and was answered by ${formatValue(reply?.body.node)}.`,
  }
}
