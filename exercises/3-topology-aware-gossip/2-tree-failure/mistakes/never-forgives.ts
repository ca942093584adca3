import { formatTime, formatValue, getWritesByValue, type Mistake, runEndTime } from '#checks'
import { broadcastWorkload as workload } from '#scenarios'
import { ackTimeoutMs, getTreeTraffic, isTimedOut } from '../checks/ack-waits.ts'
import { findFailures } from '../checks/outages.ts'

export const evictsNeighborPermanently: Mistake = {
  slug: 'never-forgives',
  title: 'One timeout evicts a neighbor permanently',
  cause:
    'After one timeout, the node permanently treats the neighbor as dead. That neighbor gets no more tree messages, even if it was merely slow or has since restarted.',
  fix: 'Send every new value to every tree neighbor, each time with a fresh 500 ms timeout. A recovered neighbor then rejoins automatically.',
  supersedes: ['counts-neighbours'],
  evidence(run) {
    const { waits } = getTreeTraffic(run)
    const failures = findFailures(run)
    const until = runEndTime(run)
    for (const wait of waits) {
      const { node, neighbor, timeoutAt } = wait
      if (wait.ack !== undefined || !isTimedOut(wait, until)) continue
      const recoveredAt = failures.findLast((failure) => failure.node === neighbor && failure.to < until)?.to
      if (
        recoveredAt === undefined ||
        recoveredAt < timeoutAt ||
        failures.some(({ from }) => from > recoveredAt)
      )
        continue
      for (const [key, [write]] of getWritesByValue(run, workload)) {
        if (write === undefined || write.invokedAt < recoveredAt) continue
        const learned = run.index.replicaState.get(key)?.learned.get(node)
        const trigger = run.trace.events[learned?.cause ?? -1]
        if (learned === undefined || (trigger?.kind === 'deliver' && trigger.src === neighbor)) continue
        const sentToOthers = run.index.serverMessages.some(
          ({ event }) =>
            event.src === node && event.id >= (trigger?.id ?? learned.id) && event.dest !== neighbor,
        )
        const sentToNeighbor = waits.some(
          (other) => other.node === node && other.neighbor === neighbor && other.key === key,
        )
        if (sentToNeighbor || !sentToOthers) continue
        return `${neighbor} failed to ack ${formatValue(wait.value)} from ${node}, then recovered at ${formatTime(recoveredAt)}. ${node} received ${formatValue(write.request[workload.valueField])} at ${formatTime(learned.at)} (broadcast at ${formatTime(write.invokedAt)}) and didn't forward it to ${neighbor}.`
      }
    }
    return undefined
  },
  /** A node sent a neighbor another value long after that neighbor timed out. */
  isRefutedBy(run) {
    const { waits } = getTreeTraffic(run)
    return waits.some(
      ({ node, neighbor, ack, timeoutAt }) =>
        ack === undefined &&
        waits.some(
          (later) =>
            later.node === node &&
            later.neighbor === neighbor &&
            later.send.at > timeoutAt + 2 * ackTimeoutMs,
        ),
    )
  },
}
