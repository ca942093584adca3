import { formatList, formatTime, formatValue, type Mistake } from '#checks'
import { getTreeTraffic, isTimedOut } from '../checks/ack-waits.ts'
import { findSubtree } from '../checks/subtree.ts'

export const prematureAck: Mistake = {
  slug: 'trusts-the-ack',
  title: 'Premature ack',
  cause:
    "A node acks a value on arrival and crashes before forwarding it. The sender considers the value delivered, so the crashed node's subtree never receives it.",
  fix: 'Delay your ack until your whole subtree has acked. Alternatively, have every node send a receipt to the origin. A third option is to use heartbeats to detect a neighbor that crashes after acking.',
  evidence(run) {
    const { waits, direct } = getTreeTraffic(run)
    const { lastInvokedAt } = run.index
    const ignoresTimeouts = waits.some(
      (wait) =>
        run.index.liveNodes.has(wait.node) &&
        isTimedOut(wait, lastInvokedAt) &&
        !direct.some(({ keys, sent }) => keys.includes(wait.key) && sent.event.src === wait.node),
    )
    // Ignoring timeouts altogether is diagnosed separately.
    if (ignoresTimeouts) return undefined
    for (const crash of run.trace.events) {
      if (crash.kind !== 'crash' || crash.cause === undefined) continue
      for (const { node, neighbor, value, key, ack } of waits) {
        if (neighbor !== crash.node || ack === undefined) continue
        const ackSend = run.index.sent[ack.message]?.event
        if (ackSend?.id !== crash.cause) continue
        const skipped = [...findSubtree(run, neighbor, node)].filter(
          (other) =>
            other !== neighbor &&
            run.index.replicaState.get(key)?.learned.has(other) !== true &&
            !direct.some((delivery) => delivery.keys.includes(key) && delivery.sent.event.dest === other),
        )
        if (skipped.length === 0) continue
        return `${neighbor} acked ${formatValue(value)} at ${formatTime(ackSend.at)} and crashed before forwarding it. ${node} received the ack at ${formatTime(ack.at)}, and no node sent the value to ${formatList(skipped)}, behind ${neighbor}.`
      }
    }
    return undefined
  },
}
