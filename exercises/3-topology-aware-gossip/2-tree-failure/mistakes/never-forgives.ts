import { formatTime, formatValue, getWritesByValue, type Mistake, runEndTime } from '#checks'
import { broadcastWorkload as workload } from '#scenarios'
import { isTimedOut, patienceMs, treeTalkOf } from '../checks/ack-waits.ts'
import { failuresOf } from '../checks/outages.ts'

export const neverForgives: Mistake = {
  slug: 'never-forgives',
  title: 'Whoever was silent once is given up for good',
  cause:
    'A neighbour whose time was over is put on a list of dead ones, or taken out of the neighbours. It was slow, or it came back, and nothing goes there along the tree any more.',
  fix: 'Send every new value along the tree to every neighbour, and give each 500 ms anew. Then one that is back is found without any word about it.',
  supersedes: ['counts-neighbours'],
  /** A neighbour that was silent once is never sent anything along the tree again, not even when it is back. */
  evidence(run) {
    const { waits } = treeTalkOf(run, workload)
    const failures = failuresOf(run)
    const until = runEndTime(run)
    for (const wait of waits) {
      const { node, neighbour, due } = wait
      if (wait.ack !== undefined || !isTimedOut(wait, until)) continue
      const back = failures.findLast((failure) => failure.node === neighbour && failure.to < until)?.to
      if (back === undefined || back < due || failures.some(({ from }) => from > back)) continue
      for (const [key, [write]] of getWritesByValue(run, workload)) {
        if (write === undefined || write.invokedAt < back) continue
        const learned = run.index.replicaState.get(key)?.learned.get(node)
        const teacher = run.trace.events[learned?.cause ?? -1]
        if (learned === undefined || (teacher?.kind === 'deliver' && teacher.src === neighbour)) continue
        const isSentOn = run.index.serverMessages.some(
          ({ event }) =>
            event.src === node && event.id >= (teacher?.id ?? learned.id) && event.dest !== neighbour,
        )
        const isTold = waits.some(
          (other) => other.node === node && other.neighbour === neighbour && other.key === key,
        )
        if (isTold || !isSentOn) continue
        return `${neighbour} left ${formatValue(wait.value)} from ${node} without an acknowledgement and went on at ${formatTime(back)}. ${formatValue(write.request[workload.field])}, broadcast at ${formatTime(write.invokedAt)}, came to ${node} at ${formatTime(learned.at)}, and ${node} did not send it along the tree to ${neighbour}.`
      }
    }
    return undefined
  },
  /** A neighbour that had been silent for long was sent another value along the tree. */
  isRefutedBy(run) {
    const { waits } = treeTalkOf(run, workload)
    return waits.some(
      ({ node, neighbour, ack, due }) =>
        ack === undefined &&
        waits.some(
          (later) =>
            later.node === node && later.neighbour === neighbour && later.send.at > due + 2 * patienceMs,
        ),
    )
  },
}
