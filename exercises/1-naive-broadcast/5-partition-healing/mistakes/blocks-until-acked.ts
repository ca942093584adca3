import {
  activePartitionAt,
  cite,
  findEventualReply,
  findPartitions,
  formatList,
  formatTime,
  formatValue,
  type Mistake,
} from '#checks'
import { broadcastWorkload as workload } from '#scenarios'
import { containsValue, type Operation } from '#trace'

export const blocksUntilAcked: Mistake = {
  slug: 'blocks-until-acked',
  title: 'The reply waits for unreachable neighbors',
  cause:
    'The "broadcast" handler waits for every neighbor to ack the value, but acks can\'t cross a partition.',
  fix: 'Reply as soon as the value is stored locally. Replicate in the background, without blocking the handler.',
  /** A missing reply counts only if other writes got prompt replies; otherwise the handler may never reply at all. */
  *evidence(run) {
    const partitions = findPartitions(run)
    const writes = run.index.operations.filter(({ request }) => request.type === workload.writeType)
    for (const write of writes) {
      const { node, client, request, invokedAt } = write
      if (activePartitionAt(partitions, invokedAt) === undefined || hasPromptReply(write)) continue
      const value = request[workload.valueField] ?? null
      const dropped = run.index.serverMessages.filter(
        ({ event, drops }) =>
          event.src === node &&
          event.at >= invokedAt &&
          containsValue(event.body, value as number | string) &&
          drops.some(({ reason }) => reason === 'partition'),
      )
      if (dropped.length === 0) continue
      const reply = findEventualReply(write)
      if (reply === undefined && !writes.some(hasPromptReply)) continue
      const outcome = reply === undefined ? 'never replied' : `didn't reply until ${formatTime(reply.at)}`
      const unreachable = formatList([...new Set(dropped.map(({ event }) => event.dest))])
      yield cite(
        [write.sent, dropped[0]],
        `${client} broadcast ${formatValue(value)} at ${formatTime(invokedAt)}. ${node} forwarded it across the partition to ${unreachable} and ${outcome}.`,
      )
    }
  },
}

/** Ample for a node that doesn't wait for its peers, even if it replies from a timer. */
const promptReplyMs = 500

function hasPromptReply({ reply, invokedAt }: Operation): boolean {
  return reply !== undefined && reply.body.type !== 'error' && reply.at - invokedAt <= promptReplyMs
}
