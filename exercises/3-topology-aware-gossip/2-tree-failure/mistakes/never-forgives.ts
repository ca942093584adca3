import { cite, formatTime, formatValue, getLearnEvents, type Mistake } from '#checks'
import { ackTimeoutMs, getTreeTraffic, isTimedOut } from '../checks/ack-waits.ts'
import { findSubtree } from '../checks/subtree.ts'

export const evictsNeighborPermanently: Mistake = {
  slug: 'never-forgives',
  title: 'One timeout evicts a neighbor permanently',
  cause:
    'After one timeout, the node permanently treats the neighbor as dead. That neighbor gets no more tree messages, even if it was merely slow or has since restarted.',
  fix: 'Send every new value to every tree neighbor, each time with a fresh 500 ms timeout. A recovered neighbor then rejoins automatically.',
  *evidence(run, finding) {
    if (finding?.value === undefined) return
    const { waits } = getTreeTraffic(run)
    const learnEvents = getLearnEvents(run, finding.value)
    const origin = run.index.operations.find(({ request }) => request.message === finding.value)?.node ?? ''
    for (const wait of waits) {
      const { node, neighbor, value, send, timeoutAt } = wait
      const learned = learnEvents.get(node)
      if (
        learned === undefined ||
        !isTimedOut(wait, learned.at) ||
        findSubtree(run, neighbor, node).has(origin)
      )
        continue
      // Forwarding a value from a direct message is optional.
      const cameByTree = waits.some(
        (other) => other.value === finding.value && other.arrival?.id === learned.cause,
      )
      const isLast = !waits.some(
        (other) => other.node === node && other.neighbor === neighbor && other.send.id > send.id,
      )
      if (!isLast || (node !== origin && !cameByTree)) continue
      yield cite(
        [send, learned],
        `${neighbor}'s ack of ${formatValue(value)} timed out at ${formatTime(timeoutAt)}. ${node} never used that tree edge again, although it received ${formatValue(finding.value)} at ${formatTime(learned.at)}.`,
      )
    }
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
