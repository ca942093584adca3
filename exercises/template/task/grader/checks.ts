import { failRequest, format, type Run } from '#checks'

/** A rule yields its violations. `exchanges` omits missing and error replies, which the protocol check reports. */
export function* repliesWithOwnId(run: Run) {
  for (const { operation, node, reply } of run.exchanges('hello')) {
    const message = `${node} should reply with its own ID, but it sent ${format.value(reply.node)}.`
    if (reply.node !== node) yield failRequest(operation, { reason: 'wrong-node-id', message })
  }
}
