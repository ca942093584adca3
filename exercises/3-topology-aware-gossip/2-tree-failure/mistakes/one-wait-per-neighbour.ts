import { formatList, formatTime, formatValue, type Mistake, runEndTime } from '#checks'
import { broadcastWorkload as workload } from '#scenarios'
import { countsOf } from '../checks/ack-counts.ts'
import { isTimedOut, treeTalkOf } from '../checks/ack-waits.ts'

export const oneWaitPerNeighbour: Mistake = {
  slug: 'one-wait-per-neighbour',
  title: 'A neighbour is waited for with one value at a time',
  cause:
    'What waits is kept by neighbour. The next value for that neighbour takes the place of the one before, and nobody looks at that one again.',
  fix: 'Keep what waits by value and neighbour: a Map from the value to the neighbours that have yet to acknowledge it.',
  supersedes: ['counts-neighbours', 'timeout-never-fires'],
  /**
   * Of two values that waited for a silent neighbour at the same time, the later one went past it, and the one before
   * did not, though a node behind lacks it.
   */
  evidence(run) {
    const { waits, direct } = treeTalkOf(run, workload)
    const silences = waits.filter((wait) => wait.ack === undefined && isTimedOut(wait, runEndTime(run)))
    const pastOf = (from: string, key: string) =>
      direct
        .filter(({ keys, sent: { event } }) => event.src === from && keys.includes(key))
        .map(({ sent: { event } }) => event.dest)
    for (const early of silences) {
      const { node, neighbour, value, key, send, due } = early
      if (pastOf(node, key).length > 0 || !run.index.liveNodes.has(node)) continue
      // A number and its text may have taken each other's place, which is another mistake.
      if (waits.some((other) => other.key !== key && String(other.value) === String(value))) continue
      const holders = run.index.replicaState.get(key)?.holders
      for (const later of silences) {
        const isNext = later.node === node && later.neighbour === neighbour && later.send.id > send.id
        if (!isNext || later.send.at >= due) continue
        const lacking = pastOf(node, later.key).filter((to) => to !== neighbour && holders?.has(to) !== true)
        if (lacking.length === 0) continue
        return `${node} sent ${neighbour} ${formatValue(value)} at ${formatTime(send.at)} and ${formatValue(later.value)} at ${formatTime(later.send.at)}, and neither was acknowledged. It then sent the later one directly to ${formatList(lacking)}, and the one before to nobody.`
      }
    }
    return undefined
  },
  /**
   * With one wait for each neighbour, no more are pending than there are neighbours, and a node can't act on two
   * values that waited for its only neighbour together.
   */
  isRefutedBy(run) {
    const { waits, direct } = treeTalkOf(run, workload)
    const waitedFor = (node: string) =>
      new Set(waits.filter((one) => one.node === node).map((one) => one.neighbour))
    if (countsOf(run, 'check_acks').some(({ node, body }) => Number(body.pending) > waitedFor(node).size))
      return true
    const actedOn = waits.filter(
      ({ node, key, ack }) =>
        ack === undefined && direct.some(({ keys, sent }) => sent.event.src === node && keys.includes(key)),
    )
    return (
      run.trace.plan.nodes.length === 2 &&
      actedOn.some((early) => actedOn.some(({ send }) => send.id > early.send.id && send.at < early.due))
    )
  },
}
