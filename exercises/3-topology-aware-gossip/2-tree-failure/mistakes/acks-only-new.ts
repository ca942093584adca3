import { cite, formatValue, getReplicaHistory, type Mistake } from '#checks'
import { type AckWait, getTreeTraffic } from '../checks/ack-waits.ts'

export const acksOnlyNew: Mistake = {
  slug: 'acks-only-new',
  title: "Duplicates aren't acked",
  cause:
    'For a known value, the handler returns before sending the ack. The sender times out and falls back to direct delivery for the whole subtree.',
  fix: 'When a duplicate arrives, send an ack before the handler returns. Keep acking new values as you do now.',
  *evidence(run, finding) {
    if (finding?.reason !== 'missing-ack') return
    const { waits } = getTreeTraffic(run)
    const history = getReplicaHistory(run)
    const isDuplicate = ({ neighbor, key, arrival }: AckWait) =>
      arrival !== undefined && history.hadValue(neighbor, key, arrival)
    const wait = waits.find(
      ({ send, value }) => send.id === finding.steps[0]?.eventId && value === finding.value,
    )
    if (wait === undefined || !isDuplicate(wait)) return
    const received = waits.filter(({ neighbor }) => neighbor === wait.neighbor)
    // If the node never acks anything, the duplicate isn't the problem.
    if (!received.some((other) => !isDuplicate(other) && other.ack !== undefined)) return
    yield cite(
      [wait.arrival],
      `${wait.neighbor} already had ${formatValue(wait.value)} when it arrived from ${wait.node}, and didn't ack it. It did ack a new value.`,
    )
  },
}
