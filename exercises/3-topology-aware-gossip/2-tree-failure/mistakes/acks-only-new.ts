import { formatTime, formatValue, getReplicaHistory, type Mistake, runEndTime } from '#checks'
import { broadcastWorkload as workload } from '#scenarios'
import { treeTalkOf } from '../checks/ack-waits.ts'
import { repeatsLists } from '../checks/deliveries.ts'
import { failuresOf } from '../checks/outages.ts'

export const acksOnlyNew: Mistake = {
  slug: 'acks-only-new',
  title: 'A known value is not acknowledged',
  cause:
    'The handler returns early when it knows the value, before the acknowledgement. Whoever sent it waits, takes the node for dead and delivers to everybody behind it.',
  fix: 'Where the handler returns early because it knows the value, acknowledge it before. Leave the acknowledgement of new values as it is.',
  /** A node acknowledges what is new to it, and says nothing to what it knows already. */
  evidence(run) {
    if (repeatsLists(run, workload)) return undefined
    const { waits } = treeTalkOf(run, workload)
    const knowing = getReplicaHistory(run)
    const failures = failuresOf(run)
    const until = runEndTime(run)
    const isNew = ({ neighbour, key, arrival }: (typeof waits)[number]) =>
      arrival !== undefined && !knowing.hadValue(neighbour, key, arrival)
    // Other types of message go to other handlers.
    const acked = new Set(
      waits.filter((wait) => isNew(wait) && wait.ack !== undefined).map(({ send }) => send.body.type),
    )
    const silent = waits.find((wait) => {
      const { neighbour, arrival, ack, send, due } = wait
      if (arrival === undefined || ack !== undefined || isNew(wait) || due > until) return false
      // An acknowledgement to a node that is down never arrives.
      return (
        acked.has(send.body.type) &&
        !failures.some(
          ({ node, from, to }) => [wait.node, neighbour].includes(node) && from <= due && to > send.at,
        )
      )
    })
    if (silent?.arrival === undefined) return undefined
    const { node, neighbour, value, arrival } = silent
    return `${node} sent ${formatValue(value)} along the tree to ${neighbour}, which knew it when it came at ${formatTime(arrival.at)}. ${neighbour} sent no "broadcast_ack" back; what is new it does acknowledge.`
  },
}
