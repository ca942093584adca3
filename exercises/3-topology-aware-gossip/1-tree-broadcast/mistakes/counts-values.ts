import { findTreeInfos, formatTime, getReplicaHistory, type Mistake, pluralize } from '#checks'
import { broadcastWorkload as workload } from '#scenarios'
import { copiesOf } from '../checks/copies.ts'

export const countsValues: Mistake = {
  slug: 'counts-values',
  title: 'message_count counts values instead of copies',
  cause:
    'The count goes up by one for a value, to however many neighbours it was sent, or is the number of values that the node knows or has got.',
  fix: 'Add one for every message with a value in it, beside the node.send or node.rpc that sends it.',
  /** Wherever `message_count` is wrong it is the number of values, forwarded, known or got, and not of the copies sent. */
  evidence(run) {
    if (run.trace.plan.nodes.length < leastNodes) return undefined
    const all = copiesOf(run, workload)
    const knowing = getReplicaHistory(run)
    const readings = { forwarded: true, known: true, got: true }
    let told: { node: string; at: number; said: number; copies: number } | undefined
    for (const { node, at, arrivalEventId, messageCount: said } of findTreeInfos(run)) {
      const its = all.filter(({ sent }) => sent.event.src === node && sent.event.id < arrivalEventId)
      if (typeof said !== 'number') return undefined
      if (said !== new Set(its.map(({ key }) => key)).size) readings.forwarded = false
      if (said !== knowing.keysAt(node, { id: arrivalEventId }).length) readings.known = false
      const got = all.filter(
        ({ sent: { event, deliveries } }) =>
          event.dest === node && (deliveries[0]?.id ?? arrivalEventId) < arrivalEventId,
      )
      if (said !== got.length) readings.got = false
      if (said !== its.length && told === undefined) told = { node, at, said, copies: its.length }
    }
    const reading = (['forwarded', 'known', 'got'] as const).find((name) => readings[name])
    if (told === undefined || reading === undefined) return undefined
    const { node, at, said, copies } = told
    return `At ${formatTime(at)} ${node} gave its message_count as ${said}, and had sent ${pluralize(copies, 'copy', 'copies')}. In all answers of this run it is the number of values that ${whose[reading]}, each counted once.`
  },
}

/** Two nodes send each other as many copies as they have values, so that hardly any count is telling. */
const leastNodes = 3

const whose = {
  forwarded: 'a node has forwarded',
  known: 'a node knows',
  got: 'other nodes have sent to a node',
}
