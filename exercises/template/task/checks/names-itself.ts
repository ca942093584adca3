import { type Finding, fail, formatValue, holds, type Run, step } from '#checks'

/** Ignores missing replies, which `repliesCheck` reports. */
export function checkOwnId({ index }: Run): Finding {
  const operation = index.operations.find(({ node, reply }) => reply && reply.body.node !== node)
  if (operation === undefined) return holds
  const { node, reply } = operation
  return fail({
    reason: 'wrong-node-id',
    message: `${node} should reply with its own ID, but it sent ${formatValue(reply?.body.node)}.`,
    expected: node,
    actual: reply?.body.node,
    steps: [step.requested(operation), step.replied(operation)],
  })
}
