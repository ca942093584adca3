import { formatList, formatTime, formatValue, type Mistake } from '#checks'
import { broadcastWorkload as workload } from '#scenarios'
import { isTimedOut, treeTalkOf } from '../checks/ack-waits.ts'
import { sideOf } from '../checks/tree-side.ts'

export const trustsTheAck: Mistake = {
  slug: 'trusts-the-ack',
  title: 'An acknowledgement is taken for more than it says',
  cause:
    'A node acknowledges a value when it arrives and crashes before it has sent it on. The neighbour has its acknowledgement and looks no further, so all behind the dead node hear nothing.',
  fix: "Acknowledge only when everybody behind you has. Or check by other means that they have it: a receipt from every node to the one at which the value started, or a pulse by which a neighbour's death is noticed after its acknowledgement too.",
  /**
   * A node got its acknowledgement out and crashed, and nobody sent the value to those behind it, though what was not
   * acknowledged did go past a silent neighbour.
   */
  evidence(run) {
    const { waits, direct } = treeTalkOf(run, workload)
    const { lastInvokedAt } = run.index
    const isIgnored = waits.some(
      (wait) =>
        run.index.liveNodes.has(wait.node) &&
        isTimedOut(wait, lastInvokedAt) &&
        !direct.some(({ keys, sent }) => keys.includes(wait.key) && sent.event.src === wait.node),
    )
    // Who does nothing about a silence has another mistake.
    if (isIgnored) return undefined
    for (const crash of run.trace.events) {
      if (crash.kind !== 'crash' || crash.cause === undefined) continue
      for (const { node, neighbour, value, key, ack } of waits) {
        if (neighbour !== crash.node || ack === undefined) continue
        const sentBy = run.index.sent[ack.message]?.event
        if (sentBy?.id !== crash.cause) continue
        const lost = [...sideOf(run, neighbour, node)].filter(
          (other) =>
            other !== neighbour &&
            run.index.replicaState.get(key)?.learned.has(other) !== true &&
            !direct.some((delivery) => delivery.keys.includes(key) && delivery.sent.event.dest === other),
        )
        if (lost.length === 0) continue
        return `${neighbour} acknowledged ${formatValue(value)} to ${node} at ${formatTime(sentBy.at)} and crashed before it had sent it on. ${node} had the acknowledgement at ${formatTime(ack.at)}; ${formatList(lost)}, behind ${neighbour}, ${lost.length === 1 ? 'was' : 'were'} never sent ${formatValue(value)}.`
      }
    }
    return undefined
  },
}
